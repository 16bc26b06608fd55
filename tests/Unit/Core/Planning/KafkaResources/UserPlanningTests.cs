using GitOpsKafka.Core.Kinds.Users;

namespace GitOpsKafka.Tests.Unit.Core.Planning.KafkaResources;

public sealed class UserPlanningTests
{
    private const string WriteAcls =
        """ "acls":[{"resource":{"type":"topic","name":"orders.","patternType":"prefixed"},"operations":["Write","Describe"]}] """;

    private static readonly AclResource Orders = new()
    {
        Type = AclResourceType.Topic,
        Name = "orders.",
        PatternType = AclPatternType.Prefixed,
    };

    private static readonly UserView WithPassword = UserView.None with { Iterations = 4096 };

    [Fact]
    public void Plan_creates_the_resource_even_if_the_state_of_Kafka_is_unknown() =>
        AssertEffects(new World().HasInGit(World.User()), "create KafkaUser/streaming/checkout");

    [Fact]
    public void Plan_lists_the_credential_ACLs_and_quotas_of_a_new_user() =>
        AssertEffects(
            new World()
                .HasNoUsers()
                .HasInGit(
                    World.User(
                        $$""" "authentication":{"type":"mtls"}, "quotas":{"producerByteRate":"1Ki","requestPercentage":50}, {{WriteAcls}} """
                    )
                ),
            "create KafkaUser/streaming/checkout",
            "issue a certificate for user checkout",
            "ACLs of user checkout: add allow Describe on topic \"orders.\"*; add allow Write on topic \"orders.\"*",
            "set quotas of user checkout: producerByteRate=1024, requestPercentage=50"
        );

    [Fact]
    public void Plan_is_empty_when_the_resource_and_the_user_are_in_sync() =>
        Assert.True(
            new World()
                .HasInGit(World.User())
                .Has(World.User(), MarkReconciled)
                .HasUser("checkout", WithPassword)
                .HasUser("billing", WithPassword)
                .Plan()
                .IsEmpty
        );

    [Fact]
    public void Plan_adds_and_removes_exactly_the_ACLs_that_differ()
    {
        var live = WithPassword with
        {
            Acls =
            [
                new(Orders, AclOperation.Write, AclPermission.Allow, "*"),
                new(Orders, AclOperation.Read, AclPermission.Allow, "*"),
            ],
        };
        var change = Assert.Single(
            new World()
                .HasInGit(World.User(WriteAcls))
                .Has(World.User(WriteAcls), MarkReconciled)
                .HasUser("checkout", live with { Iterations = null })
                .Plan()
                .Changes
        );

        Assert.Equal(
            "ACLs of user checkout: add allow Describe on topic \"orders.\"*; remove allow Read on topic \"orders.\"*",
            Assert.Single(change.Effects.OfType<UserEffect.AlterAcls>()).Describe()
        );
        Assert.Equal((ChangeOperation.Restore, "kafka.acls"), (change.Operation, Assert.Single(change.Deltas).Path));
    }

    [Theory]
    [InlineData("""{"secret":null}""", "Secret/streaming/checkout")]
    [InlineData("""{}""", "kafka.scram.iterations")]
    public void Plan_restores_a_credential_that_was_removed_externally(string status, string path)
    {
        var world = new World().HasInGit(World.User()).Has(World.User(), json => MarkReconciled(json, status));
        var change = Assert.Single(
            (status == "{}" ? world.HasNoUsers() : world.HasUser("checkout", WithPassword)).Plan().Changes
        );

        Assert.Equal("issue a password for user checkout", Assert.Single(change.Effects).Describe());
        Assert.Equal((ChangeOperation.Restore, path), (change.Operation, Assert.Single(change.Deltas).Path));
    }

    [Fact]
    public void Plan_removes_the_password_of_an_mTLS_user()
    {
        var user = World.User(""" "authentication":{"type":"mtls"} """);

        AssertEffects(
            new World()
                .HasInGit(user)
                .Has(user, json => MarkReconciled(json, """{"certificateExpiry":"2027-01-01T00:00:00Z"}"""))
                .HasUser("checkout", WithPassword),
            "revoke the password of user checkout"
        );
    }

    [Fact]
    public void Plan_keeps_a_password_that_GitOpsKafka_does_not_manage()
    {
        var user = World.User(""" "quotas":{} """);

        Assert.True(
            new World()
                .HasInGit(user)
                .Has(user, json => MarkReconciled(json, """{"secret":null}"""))
                .HasUser("checkout", WithPassword)
                .Plan()
                .IsEmpty
        );
    }

    [Fact]
    public void Credential_is_rotated_once_for_each_annotation_value()
    {
        string? Id(string requested, string completed) =>
            new World()
                .HasInGit(World.User())
                .HasUser("checkout", WithPassword)
                .Has(World.User(), json =>
                {
                    MarkReconciled(json, $$"""{"rotation":"{{completed}}"}""");
                    json["metadata"]!["annotations"]![MetadataKeys.Rotate] = requested;
                })
                .Plan()
                .Changes.SingleOrDefault()
                is { Cause: Cause.FromKubectl, Operation: ChangeOperation.Update } change
                ? change.Id
                : null;

        Assert.Null(Id("2027-01", "2027-01"));
        Assert.NotNull(Id("2027-02", "2027-01"));
        Assert.NotEqual(Id("2027-02", "2027-01"), Id("2027-03", "2027-01"));
    }

    [Fact]
    public void Plan_blocks_a_change_of_the_user_name()
    {
        var change = Assert.Single(
            new World()
                .HasInGit(World.User(""" "userName":"shop" """))
                .Has(World.User(), MarkReconciled)
                .HasUser("checkout", WithPassword)
                .Plan()
                .Changes
        );

        Assert.Equal("NameChange", change.Blocked?.Code);
    }

    [Fact]
    public void Plan_deletes_the_resource_and_leaves_Kafka_to_its_finalizer() =>
        AssertEffects(
            new World()
                .HasInGit(World.Topic())
                .Has(World.Topic())
                .HasTopic("orders.v1", 6)
                .Has(World.User(), MarkReconciled)
                .HasUser("checkout", WithPassword),
            "remove from user checkout: the password",
            "delete KafkaUser/streaming/checkout"
        );

    [Fact]
    public void Plan_clears_a_rejection_once_nothing_differs() =>
        AssertEffects(
            new World()
                .HasInGit(World.User())
                .Has(World.User(), json =>
                    MarkReconciled(json, """{"conditions":[{"type":"Stalled","status":"True","reason":"NameTaken"}]}""")
                )
                .HasUser("checkout", WithPassword)
        );

    private static void AssertEffects(World world, params string[] effects) =>
        Assert.Equal(effects, Assert.Single(world.Plan().Changes).Effects.Select(effect => effect.Describe()));

    private static void MarkReconciled(JsonObject json) => MarkReconciled(json, "{}");

    /// <summary>Sets the status of a reconciled user.</summary>
    /// <param name="status">A JSON object with status fields that override the defaults.</param>
    private static void MarkReconciled(JsonObject json, string status)
    {
        (json["status"]!["userName"], json["status"]!["secret"]) = ("checkout", "checkout");
        foreach (var (field, value) in JsonNode.Parse(status)!.AsObject())
            json["status"]![field] = value?.DeepClone();
    }
}
