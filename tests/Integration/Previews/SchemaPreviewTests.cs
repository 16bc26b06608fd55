namespace GitOpsKafka.Tests.Integration.Previews;

/// <summary>Compares each plan with what a real registry does when it receives the write afterward.</summary>
[Trait("Category", "Soak")]
public sealed class SchemaPreviewTests(RegistryOracle registry, ITestOutputHelper output)
    : IClassFixture<RegistryOracle>
{
    private const string External = "ExternalSchemaRegistry";
    private const string Managed = "SchemaRegistry";
    private const string Id = """{"name":"id","type":"string"}""";
    private const string Required = """{"name":"n","type":"int"}""";
    private const string Optional = """{"name":"n","type":"int","default":0}""";
    private const string Amount = """{"name":"amount","type":"Money"}""";
    private const string Money = """{"type":"record","name":"Money","fields":[]}""";

    private readonly PlanRunner _plan = new(output);
    private readonly string _subject = $"orders-{Guid.NewGuid():N}";
    private string _kind = External;

    public static TheoryData<string, string, string, string, bool> Changes
    {
        get
        {
            var data = new TheoryData<string, string, string, string, bool>();
            foreach (var kind in new[] { External, Managed })
            {
                data.Add(kind, "AVRO", Avro(), Avro(Required), false);
                data.Add(kind, "AVRO", Avro(), Avro(Optional), true);
                data.Add(kind, "JSON", Json("integer"), Json("string"), false);
                data.Add(kind, "JSON", Json("integer"), Json("number"), true);
                data.Add(kind, "PROTOBUF", Proto("string id = 1;"), Proto("int32 id = 1;"), false);
                data.Add(kind, "PROTOBUF", Proto("string id = 1;"), Proto("string id = 1; int32 n = 2;"), true);
                data.Add(kind, "PROTOBUF", Proto("string id = 1;"), Proto("string id"), false);
            }

            return data;
        }
    }

    [SkippableTheory]
    [MemberData(nameof(Changes))]
    public async Task Plan_predicts_the_registration(string kind, string type, string old, string text, bool accepted)
    {
        await StartAsync(kind, "BACKWARD");
        Assert.True(await registry.RegisterAsync(_subject, type, old));
        _plan.Has(Schema(_subject, old, type), "platform");

        var plan = await PlanAsync([Schema(_subject, text, type)]);

        Assert.Equal(accepted, await registry.RegisterAsync(_subject, type, text));
        Assert.Equal(accepted, plan.IsAccepted);
    }

    /// <summary>The schema is compatible with the second version, but not with the first.</summary>
    [SkippableTheory]
    [InlineData("BACKWARD", null, null, true)]
    [InlineData("BACKWARD_TRANSITIVE", null, null, false)]
    [InlineData("NONE", "BACKWARD_TRANSITIVE", null, false)]
    [InlineData("BACKWARD_TRANSITIVE", "NONE", null, true)]
    [InlineData("BACKWARD", null, "BACKWARD_TRANSITIVE", false)]
    [InlineData("BACKWARD_TRANSITIVE", null, "BACKWARD", true)]
    [InlineData("BACKWARD_TRANSITIVE", null, "NONE", true)]
    [InlineData("NONE", null, "FULL_TRANSITIVE", false)]
    public async Task Plan_uses_the_level_that_will_apply(string global, string? own, string? committed, bool accepted)
    {
        await StartAsync(External, global);
        Assert.True(await registry.RegisterAsync(_subject, "AVRO", Avro()));
        Assert.True(await registry.RegisterAsync(_subject, "AVRO", Avro(Optional)));
        if (own is not null)
            await registry.SetLevelAsync(_subject, own);

        var plan = await PlanAsync([Schema(_subject, Avro(Required), level: committed)]);

        if (committed is not null)
            await registry.SetLevelAsync(_subject, committed);
        Assert.Equal(accepted, await registry.RegisterAsync(_subject, "AVRO", Avro(Required)));
        Assert.Equal(accepted, plan.IsAccepted);
    }

    [SkippableFact]
    public async Task Breaking_change_is_accepted_under_NONE_and_unchecked_if_the_commit_sets_a_level()
    {
        await StartAsync(External, "NONE");
        Assert.True(await registry.RegisterAsync(_subject, "JSON", Json("integer")));

        var stricter = await PlanAsync([Schema(_subject, Json("string"), "JSON", "FORWARD")]);
        var unchanged = await PlanAsync([Schema(_subject, Json("string"), "JSON")]);

        Assert.Contains("current level NONE, but this plan sets FORWARD", stricter.Unchecked);
        Assert.True(unchanged.IsAccepted);
        Assert.True(await registry.RegisterAsync(_subject, "JSON", Json("string")));
    }

    [SkippableTheory]
    [InlineData("BACKWARD_TRANSITIVE", false)]
    [InlineData("NONE", null)]
    public async Task Level_that_the_commit_sets_on_the_registry_counts_too(string level, bool? accepted)
    {
        await StartAsync(Managed, "BACKWARD");
        Assert.True(await registry.RegisterAsync(_subject, "JSON", Json("integer")));

        var plan = await PlanAsync([ManagedServer(level), Schema(_subject, Json("string"), "JSON")]);

        Assert.Equal(accepted, plan.IsAccepted);
    }

    [SkippableFact]
    public async Task Switch_to_Manage_is_validated_while_the_live_mode_is_Observe()
    {
        await StartAsync(External, "BACKWARD");
        _plan.Has(ExternalServer("Observe"), "platform");
        Assert.True(await registry.RegisterAsync(_subject, "JSON", Json("integer")));

        var plan = await PlanAsync([ExternalServer("Manage"), Schema(_subject, Json("string"), "JSON")]);

        Assert.Contains("BACKWARD", plan.Rejections);
    }

    [SkippableTheory]
    [InlineData(External)]
    [InlineData(Managed)]
    public async Task Revert_says_that_the_latest_version_stays(string kind)
    {
        await StartAsync(kind, "BACKWARD");
        Assert.True(await registry.RegisterAsync(_subject, "AVRO", Avro()));
        Assert.True(await registry.RegisterAsync(_subject, "AVRO", Avro(Optional)));
        _plan.Has(Schema(_subject, Avro(Optional)), "platform");

        var plan = await PlanAsync([Schema(_subject, Avro())]);

        Assert.True(plan.IsAccepted);
        Assert.Contains("version 2 stays the latest", plan.Text);
        Assert.True(await registry.RegisterAsync(_subject, "AVRO", Avro()));
        Assert.Equal("[1,2]", await registry.GetAsync($"subjects/{_subject}/versions"));
    }

    [SkippableFact]
    public async Task Reference_must_exist_or_be_part_of_the_commit()
    {
        await StartAsync(External, "BACKWARD");
        var money = $"{_subject}-money";
        var order = Schema(_subject, Avro(Amount), references: [Reference(money, 1)]);
        var later = Schema(_subject, Avro(Amount), references: [Reference(money, 2)]);
        var following = Schema(_subject, Avro(Amount), references: [new { name = "Money", subject = money }]);

        Assert.False((await PlanAsync([following])).IsAccepted);
        Assert.Null((await PlanAsync([Schema(money, Money), following])).IsAccepted);
        Assert.False((await PlanAsync([order])).IsAccepted);
        Assert.False((await PlanAsync([Schema(money, Money), later])).IsAccepted);
        Assert.Null((await PlanAsync([Schema(money, Money), order])).IsAccepted);
        Assert.False(await registry.RegisterAsync(_subject, "AVRO", Avro(Amount), Reference(money, 1)));
        Assert.True(await registry.RegisterAsync(money, "AVRO", Money));
        Assert.True((await PlanAsync([order])).IsAccepted);
        Assert.True(await registry.RegisterAsync(_subject, "AVRO", Avro(Amount), Reference(money, 1)));
    }

    [SkippableTheory]
    [InlineData(Required, false)]
    [InlineData(Optional, null)]
    public async Task References_that_the_registry_cannot_test_cause_no_false_result(string field, bool? accepted)
    {
        await StartAsync(External, "BACKWARD");
        var reference = Reference($"{_subject}-money", 1);
        Assert.True(await registry.RegisterAsync($"{_subject}-money", "AVRO", Money));
        Assert.True(await registry.RegisterAsync(_subject, "AVRO", Avro(Amount), reference));

        var plan = await PlanAsync([Schema(_subject, Avro(Amount, field), references: [reference])]);

        Assert.Equal(accepted, plan.IsAccepted);
        Assert.Equal(accepted ?? true, await registry.RegisterAsync(_subject, "AVRO", Avro(Amount, field), reference));
    }

    [SkippableFact]
    public async Task First_version_that_the_registry_does_not_parse_is_unchecked()
    {
        await StartAsync(External, "BACKWARD");

        var plan = await PlanAsync([Schema(_subject, Proto("string id"), "PROTOBUF")]);

        Assert.Null(plan.IsAccepted);
        Assert.False(await registry.RegisterAsync(_subject, "PROTOBUF", Proto("string id")));
    }

    [SkippableTheory]
    [InlineData(External)]
    [InlineData(Managed)]
    public async Task Deletion_of_a_referenced_subject_is_rejected(string kind)
    {
        await StartAsync(kind, "BACKWARD");
        var money = $"{_subject}-money";
        var order = Schema(_subject, Avro(Amount), references: [Reference(money, 1)]);
        var other = Schema($"{_subject}-other", Avro());
        Assert.True(await registry.RegisterAsync(money, "AVRO", Money));
        _plan.Has(Schema(money, Money), "platform", await StatusOfAsync(money));
        Assert.True((await PlanAsync([other], "--prune")).IsAccepted);
        Assert.True(await registry.RegisterAsync(_subject, "AVRO", Avro(Amount), Reference(money, 1)));

        var referenced = await PlanAsync([other], "--prune");
        _plan.Has(order, "platform", await StatusOfAsync(_subject));
        var both = await PlanAsync([other], "--prune");

        Assert.Contains($"is referenced by {_subject};", referenced.Rejections);
        Assert.False(await registry.DeleteAsync(money));
        Assert.True(both.IsAccepted);
        Assert.Contains($"may keep subject {money}", both.Text);
    }

    [SkippableFact]
    public async Task Delayed_deletion_is_validated_when_it_is_scheduled()
    {
        await StartAsync(External, "BACKWARD");
        var money = $"{_subject}-money";
        var spec = new
        {
            connection = new { url = registry.Url },
            allowDeletion = true,
            deletionDelay = "24h",
        };
        _plan.Has(PlanRunner.Manifest(External, "shop", spec));
        Assert.True(await registry.RegisterAsync(money, "AVRO", Money));
        _plan.Has(Schema(money, Money), "platform", await StatusOfAsync(money));
        Assert.True(await registry.RegisterAsync(_subject, "AVRO", Avro(Amount), Reference(money, 1)));

        var plan = await PlanAsync([Schema($"{_subject}-other", Avro())], "--prune");

        Assert.Contains("DeletionDelayed", plan.Text);
        Assert.Contains($"is referenced by {_subject};", plan.Rejections);
    }

    private static string Avro(params string[] fields) =>
        $$"""{"type":"record","name":"Order","fields":[{{string.Join(',', fields.Prepend(Id))}}]}""";

    private static string Json(string type) => $$"""{"type":"object","properties":{"id":{"type":"{{type}}"} } }""";

    private static string Proto(string fields) => $"syntax = \"proto3\"; message Order {{ {fields} }}";

    private static Dictionary<string, object> Reference(string subject, int version) =>
        new()
        {
            ["name"] = "Money",
            ["subject"] = subject,
            ["version"] = version,
        };

    private static object ManagedServer(string compatibility) =>
        PlanRunner.Manifest(Managed, "shop", new { clusterRef = new { name = "orders" }, compatibility });

    private object ExternalServer(string mode) =>
        PlanRunner.Manifest(
            External,
            "shop",
            new
            {
                connection = new { url = registry.Url },
                mode,
                allowDeletion = true,
            }
        );

    private object Schema(
        string name,
        string text,
        string type = "AVRO",
        string? level = null,
        object[]? references = null
    )
    {
        var spec = new Dictionary<string, object>
        {
            ["schemaRegistryRef"] = new { kind = _kind, name = "shop" },
            ["type"] = type,
            ["schema"] = text,
            ["references"] = references ?? [],
        };
        if (level is not null)
            spec["compatibility"] = level;
        return PlanRunner.Manifest("Schema", name, spec);
    }

    private async Task<object> StatusOfAsync(string subject)
    {
        var first = JsonElement.Parse(await registry.GetAsync($"subjects/{subject}/versions/1"));
        return new { id = first.GetProperty("id").GetInt32(), version = 1 };
    }

    private async Task StartAsync(string kind, string level)
    {
        var skipReason = TestDependencies.Current.ApicurioSkipReason;
        Skip.If(skipReason is not null, skipReason);
        _kind = kind;
        await registry.SetLevelAsync(null, level);
        _plan.Has(kind == External ? ExternalServer("Manage") : ManagedServer(level));
        if (kind == Managed)
            _plan.Services = _plan.Services with { Kafka = (_, _) => registry.CreateProvider() };
    }

    private async Task<PlanResult> PlanAsync(object[] manifests, params string[] options)
    {
        var before = await registry.SnapshotAsync();
        var result = await _plan.RunAsync(manifests, options);
        Assert.Equal(before, await registry.SnapshotAsync());
        return result;
    }
}
