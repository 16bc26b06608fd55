using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Core.Kinds.Mirrors;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Core.Mirrors;

public sealed class MirrorPlanningTests
{
    private const string Source = "legacy.mirror-source";

    private static readonly DesiredResource Mirror = World.Mirror();
    private static readonly MirrorConnection Connection = new() { Revision = "1a", Target = "orders" };

    private static KafkaMirror Value => (KafkaMirror)Mirror.Value;

    [Fact]
    public void Plan_is_empty_when_the_connectors_match_or_their_state_is_unknown()
    {
        Assert.Null(Plan(Connection, Views()));
        Assert.Null(Plan(Connection, null));
    }

    [Fact]
    public void Connectors_are_not_created_before_the_Secret() => Assert.Null(Plan(null, Views().Clear()));

    [Fact]
    public void Deleted_connector_is_recreated_as_drift()
    {
        var change = Plan(Connection, Views().Remove(Source))!;

        Assert.Equal(ChangeOperation.Restore, change.Operation);
        Assert.Equal($"create connector {Source}, running", Assert.Single(change.Effects).Describe());
    }

    [Fact]
    public void Manual_change_of_a_connector_is_reverted_and_its_secrets_are_redacted()
    {
        var view = Views()[Source];
        var config = view.Config.SetItem("sync.topic.acls.enabled", "true").Add("ssl.key.password", "hunter2");

        var change = Plan(Connection, Views().SetItem(Source, view with { Config = config }))!;

        Assert.Equal(ChangeOperation.Restore, change.Operation);
        Assert.Equal(
            [$"connect[{Source}].config[ssl.key.password]", $"connect[{Source}].config[sync.topic.acls.enabled]"],
            change.Deltas.Select(delta => delta.Path)
        );
        Assert.Equal("<redacted>", change.Deltas[0].Before!.Value.GetString());
    }

    [Fact]
    public void Rotated_credential_reconfigures_both_connectors_and_is_not_drift()
    {
        var change = Plan(Connection with { Revision = "2b" }, Views())!;

        Assert.Equal(ChangeOperation.Update, change.Operation);
        Assert.Equal(
            [$"configure connector {Source}: enabled", "configure connector legacy.mirror-checkpoint: enabled"],
            change.Effects.Select(effect => effect.Describe())
        );
        Assert.NotEqual(change.Id, Plan(Connection with { Revision = "3c" }, Views())!.Id);
    }

    private static ImmutableSortedDictionary<string, ConnectorView> Views() =>
        MirrorConnectors
            .Of(Value, Connection)
            .ToImmutableSortedDictionary(
                connector => connector.ConnectorName,
                connector => new ConnectorView(ConnectorConfig.Of(connector), "RUNNING", []),
                StringComparer.Ordinal
            );

    private static Change? Plan(MirrorConnection? connection, ImmutableSortedDictionary<string, ConnectorView>? views)
    {
        var observed = new World()
            .Has(Mirror, json =>
            {
                json["status"]!["state"] = "RUNNING";
                json["status"]!["connection"] = JsonSerializer.SerializeToNode(connection, ResourceJson.Options);
            })
            .Observed;
        if (views is not null)
            observed = observed.WithView(Value.ConnectKey, new MirrorConnectorViews(views));
        return Planner.PlanOne(Mirror, World.Commit, observed);
    }
}
