using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Tests.Unit.Core.Rendering;

public sealed class TieringTimeoutTests
{
    private const string Name = "remote.log.metadata.initialization.retry.max.timeout.ms";
    private const string Tiered = "'tieredStorage': {'className': 'example.Manager'}";

    [Theory]
    [InlineData("3.9.2", Tiered, $"rlmm.config.{Name}=7200000")]
    [InlineData("4.1.1", "'config': {'remote.log.storage.system.enable': true}", $"rlmm.config.{Name}=7200000")]
    [InlineData(
        "4.0.1",
        $"{Tiered}, 'config': {{'remote.log.metadata.manager.impl.prefix': 'm.'}}",
        $"m.{Name}=7200000"
    )]
    [InlineData("4.1.1", $"{Tiered}, 'config': {{'rlmm.config.{Name}': 5}}", $"rlmm.config.{Name}=5")]
    [InlineData("4.1.1", "'config': {}", null)]
    [InlineData("4.2.1", Tiered, null)]
    public void Metadata_manager_outwaits_the_log_recovery(string version, string fields, string? expected)
    {
        var json = $$"""
            {'metadata': {'name': 'orders', 'namespace': 'streaming'},
             'spec': {'version': '{{version}}', 'brokers': {'replicas': 3}, {{fields}} } }
            """;
        var cluster = ResourceJson.Read<KafkaCluster>(JsonElement.Parse(json.Replace('\'', '"')));

        var lines = ServerProperties.Render(new ClusterIdentity(cluster, "").Brokers).Split('\n');

        Assert.Equal(expected, lines.SingleOrDefault(line => line.Contains(Name, StringComparison.Ordinal)));
    }
}
