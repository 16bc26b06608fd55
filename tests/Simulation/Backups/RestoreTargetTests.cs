using GitOpsKafka.Core.BackupProtocol;
using static GitOpsKafka.Tests.Simulation.Backups.BackupPlatform;

namespace GitOpsKafka.Tests.Simulation.Backups;

/// <summary>Tests a KafkaRestore whose pod objects to the target, with the real reconciler and worker.</summary>
public sealed class RestoreTargetTests
{
    private const string TopicYaml = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaTopic
        metadata: {name: orders.v1, namespace: streaming}
        spec: {clusterRef: {name: orders}, partitions: 1, config: {retention.ms: 86400000, flush.ms: 1000}}
        ---

        """;

    private static readonly ResourceKey Topic = ResourceKey.Of("KafkaTopic", "streaming", "orders.v1");
    private static readonly ObjectKey Job = new(ResourceType.ConfigMaps, "streaming", "undo-restore");

    private readonly BackupPlatform _platform = new();

    [Fact]
    public void Waiting_restore_gets_the_edits_of_its_KafkaTopic_and_of_its_spec() =>
        _platform.Run(async () =>
        {
            _platform.RestorePod.Update(report => report with { Fault = new(BackupReasons.RecordsWouldBeLost, "old") });
            await _platform.CommitAsync("undo.yaml", TopicYaml + RestoreYaml);
            Assert.StartsWith("False RecordsWouldBeLost", await _platform.ConditionAsync(RestoreKey));
            Assert.Equal("86400000", DeclaredRetention());

            var fields = "  acceptRecordLoss: true\n  journal: {volume: {claimName: scratch}}\n";
            var topic = TopicYaml.Replace("86400000", "-1", StringComparison.Ordinal);
            await _platform.CommitAsync("undo.yaml", topic + RestoreYaml + fields);

            Assert.Equal("-1", DeclaredRetention());
            var job = (await _platform.FindAsync(Job))!.At("data", "job.json")!.Value.GetString();
            Assert.Contains("\"acceptRecordLoss\": true", job);
            Assert.Contains("\"journal\"", job);
            Assert.StartsWith("False WaitingForRestore", await _platform.ConditionAsync(Topic));
        });

    [Fact]
    public void Repeated_restore_without_its_topics_is_not_ready_and_no_empty_topic_is_created() =>
        _platform.Run(async () =>
        {
            _platform.RestorePod.Update(_ => new JobReport
            {
                Restore = new RestoreReport { Phase = RestorePhase.Failed, WasAlreadyCompleted = true },
                Fault = new JobFault(BackupReasons.RestoredTopicsMissing, "missing"),
            });

            await _platform.CommitAsync("undo.yaml", TopicYaml + RestoreYaml);
            await _platform.WaitAsync(minutes: 1);

            Assert.StartsWith("False RestoredTopicsMissing", await _platform.ConditionAsync(RestoreKey));
            Assert.Contains("to be renamed or deleted", await _platform.ConditionAsync(Topic));
            Assert.Null(await _platform.FindAsync(Job));
        });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Restore_waits_while_it_or_its_source_is_suspended(bool isSource) =>
        _platform.Run(async () =>
        {
            await _platform.CommitAsync("undo.yaml", RestoreYaml);

            await SuspendAsync("true");
            Assert.Contains("gitopskafka resume", _platform.RestorePod.Report.Fault?.Message);
            Assert.StartsWith("False Paused", await _platform.ConditionAsync(RestoreKey));

            await SuspendAsync("false");
            Assert.Null(_platform.RestorePod.Report.Fault);

            async Task SuspendAsync(string value)
            {
                var key = isSource ? RepositoryConfigMap.KeyIn("gitopskafka") : ResourceKinds.ObjectOf(RestoreKey);
                var metadata = new JsonObject { ["annotations"] = new JsonObject { [MetadataKeys.Suspend] = value } };
                var patch = new JsonObject { ["metadata"] = metadata };
                await _platform.Environment.Kubernetes.PatchAsync(key, patch, "kubectl", default);
                await _platform.WaitAsync(seconds: 30);
            }
        });

    private string DeclaredRetention() =>
        Assert.Single(Assert.Single(_platform.RestorePod.DeclaredTopics!).Config).Value;
}
