using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Rolling;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;
using GitOpsKafka.Tests.Unit.Core.Rolling;

namespace GitOpsKafka.Tests.Unit.Core.Planning.Clusters;

/// <summary>A cluster is open or ephemeral only if its manifest says so, and a live cluster stays as it is.</summary>
public sealed class ExplicitChoiceTests
{
    private const string Volumes = "storage: {volumes: [{id: 0, size: 10Gi}]}";

    private const string ShortNodes =
        "controllers: {replicas: 3}, brokers: {replicas: 3}, brokerPools: [{name: extra, firstId: 100, replicas: 1}]";

    private const string Secured =
        $"controllers: {{replicas: 3, {Volumes}}}, brokers: {{{Volumes}, replicas: 3}}, internalTls: true, "
        + "authorization: {type: simple}, listeners: [{name: apps, port: 9093, tls: true, authentication: {type: mtls}}]";

    /// <summary>The manifests of open clusters, and what the CRD of version 0.2.0 stored for them.</summary>
    public static TheoryData<string, string> EarlierClusters { get; } =
        new()
        {
            { ShortNodes, $"{ShortNodes}, internalTls: false" },
            {
                $"{ShortNodes}, listeners: [{{name: apps, port: 9095}}]",
                $"{ShortNodes}, internalTls: false, listeners: [{{name: apps, port: 9095, tls: false}}]"
            },
        };

    [Theory]
    [MemberData(nameof(EarlierClusters))]
    public void Short_manifest_is_valid_only_for_its_live_cluster(string manifest, string stored)
    {
        var revision = Read(new World().Has(Cluster(stored)), Cluster(manifest));

        Assert.Empty(revision.Errors);
        Assert.Contains(revision.Warnings, warning => warning.RuleId == "KC-191");
        Assert.Empty(Admit(stored, manifest));
        Assert.False(Read(new World(), Cluster(manifest)).IsValid);
    }

    [Theory]
    [MemberData(nameof(EarlierClusters))]
    public void Open_lines_change_only_the_resource_of_a_live_open_cluster(string manifest, string stored)
    {
        var live = new World().Has(Cluster(stored)).HasNodesOf(Cluster(stored));
        var explicitCluster = World.Desired(JsonOf(manifest));

        var change = Assert.Single(live.HasInGit(explicitCluster).Plan().Changes);

        Assert.Empty(Read(new World(), explicitCluster).Errors);
        Assert.Empty(Admit(stored, explicitCluster));
        Assert.Null(change.Blocked);
        Assert.Equal(RiskClass.Safe, change.Risk);
        var apply = Assert.IsType<Effect.ApplyObject>(Assert.Single(change.Effects));
        Assert.Equal(explicitCluster.Manifest.Key, apply.Desired.Key);
    }

    [Theory]
    [InlineData($"{Volumes}, ", "spec.brokers.storage")]
    [InlineData("internalTls: true, ", "spec.internalTls")]
    [InlineData("authorization: {type: simple}, ", "spec.authorization")]
    [InlineData(", listeners: [{name: apps, port: 9093, tls: true, authentication: {type: mtls}}]", "spec.listeners")]
    [InlineData("tls: true, ", "spec.listeners[0].tls")]
    [InlineData(", authentication: {type: mtls}", "spec.listeners[0].authentication")]
    public void Line_cannot_be_dropped_from_a_live_secured_cluster(string line, string path)
    {
        var dropped = Secured.Replace(line, "", StringComparison.Ordinal);

        var revision = Read(new World().Has(Cluster(Secured)), Cluster(dropped));

        Assert.Contains(revision.Errors, error => $"{error}".Contains($"{path}: Required", StringComparison.Ordinal));
        Assert.Contains(Admit(Secured, dropped), denial =>
            denial.StartsWith($"{path}: Required", StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData("name: apps", "name: others")]
    [InlineData("port: 9095", "port: 9095, type: loadbalancer")]
    [InlineData("name: extra", "name: more")]
    public void Live_omission_does_not_excuse_another_listener_or_pool(string before, string after)
    {
        const string Stored = $"{ShortNodes}, internalTls: false, listeners: [{{name: apps, port: 9095, tls: false}}]";

        var revision = Read(
            new World().Has(Cluster(Stored)),
            Cluster(Stored.Replace(before, after, StringComparison.Ordinal))
        );

        Assert.Contains(revision.Errors, error => error.RuleId is "KC-190" or "KC-191");
    }

    [Theory]
    [InlineData("{type: simple}", "{type: none}", "open access from the end of authorization")]
    [InlineData("internalTls: true", "internalTls: false", "open access from internalTls true → false")]
    [InlineData("tls: true", "tls: false", "open access from clear text on listener apps")]
    [InlineData("{type: mtls}", "{type: none}", "open access from anonymous clients on listener apps")]
    [InlineData(
        "listeners: [",
        "listeners: [{name: web, port: 9094, tls: true, authentication: {type: none}}, ",
        "open access from anonymous clients on listener web"
    )]
    [InlineData($"{Volumes}, ", "storage: {ephemeral: true}, ", "data loss from ephemeral storage for spec.brokers")]
    [InlineData(
        "replicas: 3}, internalTls",
        "replicas: 0}, brokerPools: [{name: thin, firstId: 100, storage: {ephemeral: true}}], internalTls",
        "data loss from the move of all records to brokers with ephemeral storage"
    )]
    public void Plan_rates_an_open_or_ephemeral_choice(string before, string after, string hazard)
    {
        var live = new World().Has(Cluster(Secured)).HasNodesOf(Cluster(Secured));

        var plan = live.HasInGit(Cluster(Secured.Replace(before, after, StringComparison.Ordinal))).Plan();

        Assert.Contains(Assert.Single(plan.Changes).Hazards, found =>
            $"{found}".StartsWith(hazard, StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData("{}")]
    [InlineData("{ephemeral: false}")]
    public void Storage_without_volumes_is_not_ephemeral(string storage)
    {
        var cluster = Cluster(Secured.Replace($"{Volumes}, ", $"storage: {storage}, ", StringComparison.Ordinal));

        Assert.Equal("KC-026", Assert.Single(Read(new World(), cluster).Errors).RuleId);
    }

    [Fact]
    public void Securing_a_cluster_opens_nothing()
    {
        var open = (KafkaCluster)Cluster($"{ShortNodes}, {OpenCluster.Fields}").Value;

        Assert.Empty(OpenChoiceRisks.Between(open, (KafkaCluster)Cluster(Secured).Value));
    }

    [Theory]
    [InlineData("brokers: {replicas: 3}", "orders-brokers-1")]
    [InlineData("brokers: {replicas: 3, storage: {ephemeral: true}}", "orders-brokers-0")]
    [InlineData("brokers: {replicas: 3}, allowDataLoss: true", "orders-brokers-0")]
    [InlineData($"brokers: {{replicas: 3, {Volumes}}}", "orders-brokers-0")]
    public void Broker_that_omits_storage_does_not_restart_with_an_only_replica(string fields, string next)
    {
        var live = new World().Has(Cluster($"controllers: {{replicas: 3}}, {fields}"));
        var state = RollingRestartSamples.BrokersOnly with
        {
            Shutdown = NodeShutdown.Of(live.GetLive(World.OrdersCluster), live.Observed),
        };

        Assert.Equal(next, RollingRestartSamples.NextPod(state.With(RollingRestartSamples.Partition(replicas: [0]))));
        Assert.Equal("orders-brokers-0", RollingRestartSamples.NextPod(state));
    }

    private static string JsonOf(string fields) =>
        YamlFiles
            .Parse(
                "{apiVersion: gitopskafka.io/v1alpha1, kind: KafkaCluster, metadata: {name: orders, namespace: streaming}, "
                    + $"spec: {{version: 4.2.1, {fields}}}}}"
            )
            .ToJsonString();

    private static DesiredResource Cluster(string fields) => World.AsWritten(JsonOf(fields));

    private static string[] Admit(string stored, string fields) => Admit(stored, Cluster(fields));

    /// <summary>Returns the denials of the webhook for an update.</summary>
    private static string[] Admit(string stored, DesiredResource updated) =>
        [
            .. RuleSet
                .Validate(new RuleInput(Cluster(stored).Value, updated.Value, NoRelatedResources.Instance))
                .Denials.Select(denial => $"{denial}"),
        ];

    private static Revision Read(World live, DesiredResource cluster)
    {
        var text = Encoding.UTF8.GetBytes(cluster.Manifest.Json.GetRawText());
        var file = ManifestParser.Parse("orders.yaml", text, ManifestLimits.Default);
        return RevisionReader.Read(World.Commit, [file], LiveRatchet.For(World.Commit, live.Observed));
    }
}
