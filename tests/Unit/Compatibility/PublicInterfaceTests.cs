namespace GitOpsKafka.Tests.Unit.Compatibility;

public sealed class PublicInterfaceTests
{
    /// <summary>The blocks of changes that are now supported, so that they no longer occur.</summary>
    private static readonly string[] LiftedBlocks = ["reason MetadataMove"];

    /// <summary>What has been removed on purpose. The changelog has a step for each that users could use.</summary>
    private static readonly string[] Removed =
    [
        "field ExternalKafkaCluster.spec.policies[].acknowledgeDataLoss",
        "field ExternalSchemaRegistry.spec.policies[].acknowledgeDataLoss",
        "field KafkaCluster.spec.policies[].acknowledgeDataLoss",
        "field RestProxy.spec.consumer.maxInstances",
        "field RestProxy.spec.cors.allowCredentials",
        "field RestProxy.spec.cors.allowedMethods[]",
        "field RestProxy.spec.cors.allowedOrigins[]",
        "field RestProxy.spec.jvm.heap",
        "field RestProxy.spec.jvm.options[]",
        "field SchemaRegistry.spec.jvm.heap",
        "field SchemaRegistry.spec.jvm.options[]",
        "metadata gitopskafka.io/accept-gaps",
        "metadata gitopskafka.io/accept-schema-id-loss",
        "metadata gitopskafka.io/acknowledge-data-loss",
        "metadata gitopskafka.io/acknowledged",
        "metadata gitopskafka.io/allow-credential-change",
        "metadata gitopskafka.io/applied-guards",
        "metadata gitopskafka.io/ca-generation",
        "metadata gitopskafka.io/canceled-by",
        "metadata gitopskafka.io/change",
        "metadata gitopskafka.io/changed-in",
        "metadata gitopskafka.io/default-acks",
        "metadata gitopskafka.io/delete",
        "metadata gitopskafka.io/file",
        "metadata gitopskafka.io/finalize",
        "metadata gitopskafka.io/grow",
        "metadata gitopskafka.io/grow-reason",
        "metadata gitopskafka.io/grown-offline",
        "metadata gitopskafka.io/host-addresses",
        "metadata gitopskafka.io/listener-revisions",
        "metadata gitopskafka.io/log-levels",
        "metadata gitopskafka.io/parents",
        "metadata gitopskafka.io/pending-config",
        "metadata gitopskafka.io/pods-before-fix",
        "metadata gitopskafka.io/quotas",
        "metadata gitopskafka.io/rebalance-reason",
        "metadata gitopskafka.io/rejected-config",
        "metadata gitopskafka.io/remount",
        "metadata gitopskafka.io/remount-reason",
        "metadata gitopskafka.io/removals-due",
        "metadata gitopskafka.io/replace-reason",
        "metadata gitopskafka.io/replacing",
        "metadata gitopskafka.io/retiring-volumes",
        "metadata gitopskafka.io/run-by",
        "metadata gitopskafka.io/run-heartbeat",
        "metadata gitopskafka.io/scaling",
        "metadata gitopskafka.io/stranded",
        "reason DataLossNotAcknowledged",
        "reason ForgetRequest",
        "reason PasswordExists",
        "reason ResetLedgerUnreadable",
        "reason RestartRequired",
        "reason UndeclaredAcls",
        "rule CT-16",
        "rule PO-14",
        "rule RP-04",
    ];

    [Theory]
    [MemberData(nameof(Release.Names), MemberType = typeof(Release))]
    public async Task Every_flag_key_route_metric_field_and_rule_still_exists(string name)
    {
        var recorded = await File.ReadAllLinesAsync(new Release(name).Interface);

        var missing = recorded
            .Except(LiftedBlocks)
            .Except(Removed)
            // Field managers are not part of the promise.
            .Where(line => !line.StartsWith("metadata gitopskafka-", StringComparison.Ordinal))
            .Where(line => !RenamedNames.HasUpgradeStep(line))
            .Except(await PublicInterface.ListAsync(), StringComparer.Ordinal)
            .ToList();

        Assert.NotEmpty(recorded);
        Assert.True(missing.Count == 0, $"release {name} offered:\n{string.Join('\n', missing)}");
    }
}
