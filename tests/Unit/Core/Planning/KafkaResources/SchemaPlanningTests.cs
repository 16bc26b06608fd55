namespace GitOpsKafka.Tests.Unit.Core.Planning.KafkaResources;

public sealed class SchemaPlanningTests
{
    private const string RegisterEffect = "register the AVRO schema of subject orders-value";

    private static readonly DesiredResource Subject = World.Subject();

    [Fact]
    public void Plan_creates_the_resource_even_if_the_state_of_the_registry_is_unknown() =>
        AssertEffects(new World().HasInGit(Subject), "create Schema/streaming/orders-value");

    [Fact]
    public void Plan_sets_the_compatibility_level_before_it_registers_the_schema() =>
        AssertEffects(
            new World().HasRegistry().HasInGit(World.Subject(""" "compatibility":"FULL" """)),
            "create Schema/streaming/orders-value",
            "set compatibility of subject orders-value: FULL",
            RegisterEffect
        );

    [Fact]
    public void Plan_is_empty_when_the_schema_is_registered() =>
        Assert.True(Registered().HasRegistry(subjects: [("orders-value", 1), ("returns-value", 3)]).Plan().IsEmpty);

    [Fact]
    public void Externally_registered_version_is_reported_and_kept()
    {
        var change = Assert.Single(Registered().HasRegistry(subjects: [("orders-value", 2)]).Plan().Changes);

        Assert.Empty(change.Effects);
        Assert.Equal(
            (ChangeOperation.Restore, "registry.version"),
            (change.Operation, Assert.Single(change.Deltas).Path)
        );
    }

    [Fact]
    public void Externally_deleted_subject_is_registered_again() =>
        AssertEffects(Registered().HasRegistry(), RegisterEffect);

    [Fact]
    public void Changed_schema_is_registered() =>
        AssertEffects(
            Registered().HasRegistry(subjects: [("orders-value", 1)]).HasInGit(World.Subject(type: "bytes")),
            "update Schema/streaming/orders-value: spec.schema",
            RegisterEffect
        );

    [Fact]
    public void Rejected_schema_is_blocked_with_the_registry_message_until_the_subject_changes()
    {
        var world = Registered(
            """{"version":1,"rejectedAtLevel":"BACKWARD","conditions":[{"type":"Stalled","status":"True","reason":"RefusedByRegistry","message":"Incompatible schema"}]}"""
        );

        Assert.Equal(
            new BlockReason("RefusedByRegistry", "Incompatible schema"),
            Assert.Single(world.HasRegistry(subjects: [("orders-value", 1)]).Plan().Changes).Blocked
        );
        AssertEffects(world.HasRegistry(subjects: [("orders-value", 2)]), RegisterEffect);
    }

    [Theory]
    [InlineData(""" "rejectedAtLevel":"BACKWARD", """)]
    [InlineData("")]
    public void Rejected_schema_is_retried_when_the_level_of_the_registry_changes(string recorded)
    {
        var world = Registered(
            $$"""
            {"version":1, {{recorded}} "conditions":[
              {"type":"Stalled","status":"True","reason":"RefusedByRegistry","message":"Incompatible schema"}]}
            """
        );

        var change = Assert.Single(world.HasRegistry(SchemaCompatibility.None, ("orders-value", 1)).Plan().Changes);

        Assert.Null(change.Blocked);
        Assert.Equal(ChangeOperation.Update, change.Operation);
        AssertEffects(world, RegisterEffect);
    }

    [Fact]
    public void Unsupported_mode_is_blocked()
    {
        var change = Assert.Single(
            new World().HasRegistry().HasInGit(World.Subject(""" "mode":"READONLY" """)).Plan().Changes
        );

        Assert.Equal(
            new BlockReason(
                "NotServed",
                "spec.mode: Invalid value: \"READONLY\": only READWRITE is supported; remove the field [SR-10]"
            ),
            change.Blocked
        );
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Subject_is_deleted_before_its_resource(bool subjectExists)
    {
        var world = Registered()
            .HasRegistry(subjects: subjectExists ? [("orders-value", 1)] : [])
            .HasInGit(World.Topic())
            .Has(World.Topic())
            .HasTopic("orders.v1", 6)
            .RemoveFromGit(Subject.Key);

        AssertEffects(
            world,
            [
                .. subjectExists
                    ? ["delete subject orders-value; its schemas remain available by id"]
                    : Array.Empty<string>(),
                "delete Schema/streaming/orders-value",
            ]
        );
    }

    private static World Registered(
        string status =
            """{"version":1,"id":7,"conditions":[{"type":"Ready","status":"True","reason":"Registered","message":"as desired"}]}"""
    ) =>
        new World()
            .HasInGit(Subject)
            .Has(Subject, json =>
            {
                foreach (var (field, value) in JsonNode.Parse(status)!.AsObject())
                    json["status"]![field] = value!.DeepClone();
            });

    private static void AssertEffects(World world, params string[] effects) =>
        Assert.Equal(effects, Assert.Single(world.Plan().Changes).Effects.Select(effect => effect.Describe()));
}
