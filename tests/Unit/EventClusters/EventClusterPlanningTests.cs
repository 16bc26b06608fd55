using GitOpsKafka.Clients.Bus;
using GitOpsKafka.TestCluster;
using GitOpsKafka.Tests.Unit.Core.Planning;
using static GitOpsKafka.Tests.Unit.EventClusters.SampleEventCluster;

namespace GitOpsKafka.Tests.Unit.EventClusters;

public sealed class EventClusterPlanningTests
{
    private static readonly PlanPolicy Policy = PlanPolicy.Default with { SystemResources = Default };

    private static readonly DesiredResource Override = With(Cluster, "image", "\"registry.example.com/kafka:4.3.1\"");

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void Default_manifests_are_valid_and_meet_the_requirements(int replicas)
    {
        var cluster = Create(new EventClusterOptions { Replicas = replicas });

        var revision = Read(
            string.Join("\n---\n", cluster.Defaults.Select(desired => desired.Manifest.Json.GetRawText()))
        );

        Assert.Empty(revision.Errors);
        Assert.Equal(4, revision.Resources.Count);
        Assert.All(cluster.Defaults, desired => Assert.Null(cluster.Check(desired)));
    }

    /// <summary>A changed default would reach existing installations, so the file also pins the defaults.</summary>
    [Fact]
    public void Published_file_equals_the_default_manifests()
    {
        var sample = Read(File.ReadAllText(Path.Combine(Checkout.Root, "manifests", "event-cluster", "defaults.yaml")));

        Assert.Empty(sample.Errors);
        Assert.All(Default.Defaults, desired => Assert.Equal(desired.Hash, sample.Resources[desired.Key].Hash));
    }

    [Fact]
    public void Options_set_the_image_the_storage_class_and_the_pod_template()
    {
        var options = new EventClusterOptions
        {
            Image = "mirror.example.com/kafka:4.3.1",
            StorageClass = "fast",
            Template = """{"arbitraryUserId":true}""",
        };

        var manifest = Create(options).Defaults[0].Manifest;

        Assert.Equal("mirror.example.com/kafka:4.3.1", manifest.At("spec", "image")?.GetString());
        Assert.Equal("fast", manifest.At("spec", "brokers", "storage", "volumes")?[0].GetProperty("class").GetString());
        Assert.Equal(JsonValueKind.True, manifest.At("spec", "brokers", "template", "arbitraryUserId")?.ValueKind);
    }

    [Theory]
    [InlineData(0, "deletionProtection", "false", "spec.deletionProtection to true")]
    [InlineData(0, "authorization", null, "spec.authorization.type to simple")]
    [InlineData(0, "listeners", """[{"name":"events","port":9093,"tls":true}]""", "spec.listeners")]
    [InlineData(0, "brokers", """{"replicas":3}""", "spec.brokers.storage")]
    [InlineData(1, "topicName", null, "spec.topicName to gitopskafka.changes")]
    [InlineData(
        1,
        "config",
        """{"cleanup.policy":"delete","retention.ms":1,"retention.bytes":"-1"}""",
        "set spec.config[retention.ms] to -1"
    )]
    [InlineData(2, "secret", """{"name":"other"}""", "spec.secret.name to gitopskafka-events")]
    [InlineData(2, "acls", null, "spec.acls to include the default ACLs (allow Read on topic")]
    [InlineData(
        2,
        "acls",
        """[{"resource":{"type":"topic","name":"gitopskafka.changes"},"operations":["Read"]}]""",
        "default ACLs (allow Write on topic"
    )]
    [InlineData(
        2,
        "acls",
        """[{"resource":{"type":"topic","name":"*"},"operations":["All"],"permission":"deny"}]""",
        "spec.acls to contain no deny ACL"
    )]
    [InlineData(2, "authentication", """{"type":"mtls","rotation":{}}""", "spec.authentication to have no rotation")]
    [InlineData(3, "authentication", null, "spec.authentication.type to mtls")]
    public void Manifest_that_the_processes_could_not_use_is_blocked(
        int resource,
        string field,
        string? json,
        string remedy
    )
    {
        var desired = With(Default.Defaults[resource], field, json);

        var change = Assert.Single(new World().HasInGit(desired).Plan(Policy).Changes);

        Assert.Equal("EventClusterRequirement", change.Blocked?.Code);
        Assert.Contains(remedy, change.Blocked!.Explanation, StringComparison.Ordinal);
    }

    [Fact]
    public void Processes_may_have_additional_ACLs_and_the_reader_may_have_none()
    {
        var processes = Default.Defaults[2];
        var acls = processes.Manifest.ToNode()["spec"]!["acls"]!.AsArray();
        acls.Add(JsonNode.Parse("""{"resource":{"type":"cluster"},"operations":["Describe"]}"""));

        Assert.Null(Default.Check(With(processes, "acls", acls.ToJsonString())));
        Assert.Null(Default.Check(With(Default.Defaults[3], "acls", null)));
    }

    [Fact]
    public void Resource_with_the_same_name_is_ordinary_if_the_event_topic_is_external() =>
        Assert.Null(
            Assert.Single(new World().HasInGit(With(Cluster, "deletionProtection", "false")).Plan().Changes).Blocked
        );

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Removing_the_manifest_from_Git_restores_the_defaults(bool prunes)
    {
        var change = Assert.Single(new World().Has(Override).Plan(Policy with { Prune = prunes }).Changes);

        Assert.Equal(ChangeOperation.Update, change.Operation);
        Assert.Same(Cluster, change.Desired);
        Assert.IsType<Cause.FromCommit>(change.Cause);
        Assert.Null(change.Blocked);
    }

    [Fact]
    public void Defaults_are_not_restored_while_an_ignored_file_may_describe_the_resource()
    {
        var world = new World().Has(Override);
        var revision = world.Revision with { Ignored = [new IgnoredManifest("events.yaml", null, null, null)] };

        Assert.Empty(Planner.Plan(revision, world.Observed, Policy).Changes);
    }

    [Fact]
    public void Defaults_are_not_restored_while_an_unread_source_may_contain_the_resource()
    {
        var world = new World().Has(Override);
        var others = new OtherSources([], [ResourceKey.Of("GitSource", "gitopskafka", "unread")]);

        Assert.Empty(Planner.Plan(world.Revision, world.Observed with { Others = others }, Policy).Changes);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Primary_source_adopts_the_defaults_of_a_deleted_source(bool wasTakenFromPrimary)
    {
        var world = new World().Has(Cluster, json =>
        {
            SetOtherSource(json);
            if (wasTakenFromPrimary)
                json["metadata"]!["annotations"]![MetadataKeys.TakenFrom] = $"platform/{Cluster.Hash}";
        });

        var change = Assert.Single(world.Plan(Policy).Changes);

        Assert.Null(change.Blocked);
        var apply = Assert.IsType<Effect.ApplyObject>(change.Effects[0]);
        Assert.Equal(World.Commit.SourceLabel, apply.Desired.Label(MetadataKeys.Source));
        Assert.Equal(Cluster.Hash, apply.Desired.Annotation(MetadataKeys.DesiredHash));
        Assert.Empty(world.Plan(Policy with { ReconcileUnmanaged = false }).Changes);
    }

    [Fact]
    public void Manifest_of_a_deleted_source_is_not_replaced_by_the_defaults() =>
        Assert.Empty(new World().Has(Override, SetOtherSource).Plan(Policy).Changes);

    [Fact]
    public void Defaults_of_an_existing_source_are_not_adopted()
    {
        var world = new World().Has(Cluster, SetOtherSource);
        var source = ResourceKey.Of("GitSource", "gitopskafka", "team");
        var active = new OtherSources([world.Revision with { Commit = World.Commit with { Source = source } }], []);
        var unread = new OtherSources([], [source]);

        Assert.Empty(Planner.Plan(world.Revision, world.Observed with { Others = active }, Policy).Changes);
        Assert.Empty(Planner.Plan(world.Revision, world.Observed with { Others = unread }, Policy).Changes);
    }

    [Fact]
    public void Only_unchanged_defaults_are_attributed_to_the_worker()
    {
        var seeded = Assert.Single(new World().HasUnmanaged(Cluster, SetSeeded).Plan(Policy).Changes);
        var reduced = With(Cluster, "config", null);
        var edited = Assert.Single(new World().HasUnmanaged(reduced, SetSeeded).Plan(Policy).Changes);

        Assert.Equal(["gitopskafka"], Assert.IsType<Cause.FromKubectl>(seeded.Cause).Managers.AsEnumerable());
        Assert.Empty(Assert.IsType<Cause.FromKubectl>(edited.Cause).Managers);

        static void SetSeeded(JsonObject json)
        {
            // The API server adds the defaults of the schema.
            json["spec"]!["listeners"]![0]!["type"] = "internal";
            json["metadata"]!["managedFields"]![0]!["manager"] = MetadataKeys.FieldManager;
        }
    }

    private static void SetOtherSource(JsonObject json) => json["metadata"]!["labels"]![MetadataKeys.Source] = "team";

    private static Revision Read(string text) =>
        RevisionReader.Read(
            World.Commit,
            [ManifestParser.Parse("events.yaml", Encoding.UTF8.GetBytes(text), ManifestLimits.Default)]
        );
}
