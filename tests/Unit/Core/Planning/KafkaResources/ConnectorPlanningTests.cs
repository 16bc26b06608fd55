using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Tests.Unit.Core.Planning.KafkaResources;

public sealed class ConnectorPlanningTests
{
    [Fact]
    public void Plan_creates_the_resource_even_if_the_state_of_Connect_is_unknown() =>
        Assert.Equal(["create KafkaConnector/streaming/letters"], Effects(new World().HasInGit(World.Connector())));

    [Fact]
    public void Plan_creates_a_connector_that_Connect_does_not_have() =>
        Assert.Equal(
            ["create KafkaConnector/streaming/letters", "create connector letters, running"],
            Effects(new World().HasConnectors().HasInGit(World.Connector()))
        );

    /// <summary>Kafka reads a path only if, exactly as written, it is below the allowed directory.</summary>
    [Fact]
    public void Secret_references_are_rewritten_to_absolute_paths() =>
        Assert.Equal(
            "${secrets:/var/lib/kafka/secrets/shop:user}:${secrets:/var/lib/kafka/secrets/shop:password}",
            ConnectorConfig.Of(
                (KafkaConnector)World.Connector("""{"login":"${secrets:shop:user}:${secrets:shop:password}"}""").Value
            )["login"]
        );

    /// <summary>Unknown is not absent: workers that do not respond may still be running all their connectors.</summary>
    [Fact]
    public void Plan_is_empty_when_the_connector_is_in_sync_or_its_state_is_unknown()
    {
        Assert.True(WithLiveConnector().Plan().IsEmpty);
        Assert.True(WithLiveConnector().HasConnectors(View(World.Connector())).Plan().IsEmpty);
    }

    [Fact]
    public void Plan_reverts_configuration_drift_and_redacts_secrets()
    {
        var changed = View(
            World.Connector("""{"file":"/tmp/letters","topic":"post","url":"jdbc:mysql://db/shop?password=hunter2"}""")
        );
        var change = Assert.Single(WithLiveConnector().HasConnectors(changed).Plan().Changes);

        Assert.Equal("configure connector letters: topic, url", Assert.Single(change.Effects).Describe());
        Assert.Equal(ChangeOperation.Restore, change.Operation);
        Assert.Equal(["connect.config[topic]", "connect.config[url]"], change.Deltas.Select(delta => delta.Path));
        Assert.Equal("<redacted>", change.Deltas[1].Before!.Value.GetString());
    }

    [Fact]
    public void Configuration_that_Connect_rejected_is_not_drift()
    {
        var before = View(World.Connector("""{"file":"/tmp/letters","topic":"post"}"""));
        var change = Assert.Single(
            WithLiveConnector(json =>
                    json["status"]!["conditions"] = JsonNode.Parse(
                        """[{"type":"Stalled","status":"True","reason":"RefusedByKafka"}]"""
                    )
                )
                .HasConnectors(before)
                .Plan()
                .Changes
        );

        Assert.Equal("configure connector letters: topic", Assert.Single(change.Effects).Describe());
        Assert.Equal(ChangeOperation.Update, change.Operation);
        Assert.Empty(change.Deltas);
    }

    [Fact]
    public void Plan_stops_a_connector_before_reconfiguring_it_and_resumes_it_afterward()
    {
        string[] EffectsInOrder(string state, string before) =>
            Effects(
                WithLiveConnector()
                    .HasConnectors(View(World.Connector()) with { State = before })
                    .HasInGit(World.Connector("""{"file":"/tmp/letters","topic":"post"}""", $""" "state":"{state}" """))
            )[1..];

        Assert.Equal(
            ["set connector letters to stopped", "configure connector letters: topic"],
            EffectsInOrder("stopped", "RUNNING")
        );
        Assert.Equal(
            ["configure connector letters: topic", "set connector letters to running"],
            EffectsInOrder("running", "PAUSED")
        );
    }

    /// <summary>
    /// The state of a failed connector does not show which state was requested, and the connector may remain failed.
    /// </summary>
    [Fact]
    public void Plan_sets_each_desired_state_of_a_failed_connector_only_once()
    {
        var failed = View(World.Connector()) with { State = "FAILED" };

        Assert.Equal(
            "set connector letters to stopped",
            Effects(
                WithLiveConnector().HasConnectors(failed).HasInGit(World.Connector(spec: """ "state":"stopped" """))
            )[^1]
        );
        Assert.True(WithLiveConnector().HasConnectors(failed).Plan().IsEmpty);
    }

    [Fact]
    public void Plan_restarts_once_for_each_annotation_value()
    {
        var desired = World.Connector();
        var world = WithLiveConnector(json =>
                json["metadata"]!["annotations"]!["gitopskafka.io/restart-for"] = "the disk is back"
            )
            .HasConnectors(View(desired));

        Change? PlanAfter(string handled)
        {
            var request = ConnectorRestarts.RequestOf(desired.Key, World.Connect().Key, handled);
            var record = new KafkaOperation
            {
                Spec = request.ToSpec(new RequestOrigin("kubectl", Commit: null, "kubectl-annotate")),
                Status = new() { Phase = OperationPhase.Succeeded },
            };
            return Planner.PlanOne(desired, World.Commit, world.Observed.With(record.ToObject()));
        }

        Assert.IsType<ConnectorEffect.RestartConnector>(Assert.Single(PlanAfter("another reason")!.Effects));
        Assert.Null(PlanAfter("the disk is back"));
    }

    [Fact]
    public void Request_that_a_new_connector_skips_needs_no_approval()
    {
        var connector = World.Connector(spec: """ "offsets":{"id":"first","action":"reset"} """);
        var world = new World().HasInGit(World.Connect(), connector);

        Assert.Equal("first", Assert.Single(ManifestRequests.In(connector)).Id);
        Assert.Empty(ApprovalPreview.Of(world.Plan(), world.Observed));
    }

    private static World WithLiveConnector(Action<JsonObject>? edit = null) =>
        new World()
            .HasInGit(World.Connector())
            .Has(World.Connector(), json =>
            {
                json["status"]!["state"] = "RUNNING";
                edit?.Invoke(json);
            });

    private static ConnectorView View(DesiredResource connector) =>
        new(ConnectorConfig.Of((KafkaConnector)connector.Value), "RUNNING", [new ConnectorTask { State = "RUNNING" }]);

    private static string[] Effects(World world) =>
        [.. Assert.Single(world.Plan().Changes).Effects.Select(effect => effect.Describe())];
}
