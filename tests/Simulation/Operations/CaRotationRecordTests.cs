using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Tests.Simulation.Operations;

public sealed class CaRotationRecordTests
{
    private const string Spec =
        "brokers: {replicas: 3, storage: {volumes: [{id: 0, size: 10Gi}]}}, "
        + "listeners: [{name: tls, port: 9093, tls: true}]";

    [Fact]
    public void Earlier_value_rotates_nothing_even_if_its_record_is_lost() => OperatedCluster.Run(Spec, async cluster =>
        {
            await RotateAsync(cluster, "clients");
            await RotateAsync(cluster, "clients:second");

            await cluster.AnnotateAsync(MetadataKeys.RotateCa, "clients");
            await cluster.WaitAsync(minutes: 3);
            Assert.All(RecordsOf(cluster), record => Assert.Equal(OperationPhase.Succeeded, record.Status.Phase));

            await LoseRecordsAsync(cluster);
            await cluster.WaitAsync(minutes: 5);

            Assert.True(Find(cluster, "clients")!.NeedsApproval);
            Assert.Equal(OperationPhase.Skipped, Find(cluster, "clients:second")!.Status.Phase);
            Assert.Equal("CN=orders clients CA v3", IssuerOf(cluster, "clients"));
        });

    [Fact]
    public void Rotation_of_the_previous_release_completes_once_with_a_new_record() =>
        OperatedCluster.Run(Spec, async cluster =>
        {
            await cluster.AnnotateAsync(MetadataKeys.RotateCa, "cluster");
            await cluster.WaitUntilAsync(() => KeySecretOf(cluster, "cluster").At("data", "next.key") is not null);
            await LoseRecordsAsync(cluster);
            var former = new KafkaOperation
            {
                ResourceUid = cluster.Live.Uid,
                Spec = new KafkaOperationSpec
                {
                    Type = "ca-rotation",
                    Server = "MkU3OEVBNTcwNTJENDM2Qk",
                    Target = "cluster-ca-2",
                    Request = "1a2b3c4d-1",
                    Description = "rotate the cluster CA",
                    Resource = $"{OperatedCluster.Key}",
                    Parent = $"{OperatedCluster.Key}",
                    Cause = "kubectl",
                },
                Status = new KafkaOperationStatus
                {
                    Phase = OperationPhase.Running,
                    State = """{"kind":"Cluster","generation":2,"waitingFor":"the nodes to trust the new CA"}""",
                },
            };
            await cluster.Kubernetes.ApplyAsync(
                former.ToObject(),
                new ApplyOptions(MetadataKeys.FieldManager),
                default
            );

            await cluster.WaitUntilAsync(() => Find(cluster, id: "")?.Status.Phase == OperationPhase.Succeeded);
            await cluster.WaitAsync(minutes: 5);

            Assert.Equal(OperationPhase.Unconfirmed, Find(cluster, "1a2b3c4d-1")!.Status.Phase);
            Assert.Equal(OperationPhase.Skipped, Find(cluster, "cluster")!.Status.Phase);
            Assert.Equal("CN=orders cluster CA v2", IssuerOf(cluster, "cluster"));
        });

    private static async Task RotateAsync(OperatedCluster cluster, string value)
    {
        await cluster.AnnotateAsync(MetadataKeys.RotateCa, value);
        await cluster.WaitUntilAsync(() => Find(cluster, value)?.Status.Phase == OperationPhase.Succeeded);
    }

    private static async Task LoseRecordsAsync(OperatedCluster cluster)
    {
        foreach (var record in cluster.All(ResourceType.KafkaOperations))
            await cluster.Kubernetes.DeleteAsync(record.Key, record.Uid, default);
    }

    private static IEnumerable<KafkaOperation> RecordsOf(OperatedCluster cluster) =>
        cluster.All(ResourceType.KafkaOperations).Select(KafkaOperation.Read).OfType<KafkaOperation>();

    private static KafkaOperation? Find(OperatedCluster cluster, string id) =>
        RecordsOf(cluster).SingleOrDefault(record => record.Spec.Request == id);

    private static KubeObject KeySecretOf(OperatedCluster cluster, string kind) =>
        cluster.Find(ResourceType.Secrets, $"orders-{kind}-ca-key")!;

    private static string IssuerOf(OperatedCluster cluster, string kind) =>
        Certificate.ReadAll(SecretText.Read(KeySecretOf(cluster, kind), "ca.crt")!)[0].Subject;
}
