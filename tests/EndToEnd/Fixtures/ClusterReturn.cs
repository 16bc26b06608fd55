using Confluent.Kafka;
using k8s;
using k8s.Models;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>
/// Follows "Delete a cluster" of <c>docs/guides/deletion.md</c> on an existing installation: it removes the folder of a
/// secured cluster, approves that, tries to delete the namespace, and reverts the commit.
/// </summary>
internal sealed class ClusterReturn(EmptyCluster cluster)
{
    private const string Namespace = "ledger";

    private const string Cluster = "kafkacluster/ledger";

    private const string Topic = "entries";

    private const string Manifests = $$"""
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaCluster
        metadata: {name: ledger, namespace: {{Namespace}} }
        spec:
          version: {{EmptyCluster.KafkaVersion}}
          deletionDelay: 24h
          controllers: {replicas: 1, storage: {volumes: [{id: 0, size: 1Gi}]}, jvm: {heap: 256Mi} }
          brokers: {replicas: 1, storage: {volumes: [{id: 0, size: 1Gi}]}, jvm: {heap: 256Mi} }
          internalTls: true
          listeners:
            - {name: tls, port: 9093, tls: true, authentication: {type: mtls} }
            - {name: scram, port: 9094, type: nodeport, tls: true, authentication: {type: scram-sha-512} }
          authorization: {type: simple}
          config: {offsets.topic.num.partitions: 1, group.initial.rebalance.delay.ms: 0}
        ---
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaTopic
        metadata: {name: {{Topic}}, namespace: {{Namespace}} }
        spec: {clusterRef: {name: ledger}, partitions: 3}
        ---
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaTopic
        metadata: {name: drafts, namespace: {{Namespace}} }
        spec: {clusterRef: {name: ledger}, partitions: 3, deletionPolicy: Delete}
        ---
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaUser
        metadata: {name: clerk, namespace: {{Namespace}} }
        spec:
          clusterRef: {name: ledger}
          authentication: {type: mtls}
          acls:
            - {resource: {type: topic, name: {{Topic}}, patternType: prefixed}, operations: [Read, Write, Describe]}
            - {resource: {type: group, name: clerk}, operations: [Read]}
        ---
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaUser
        metadata: {name: author, namespace: {{Namespace}} }
        spec:
          clusterRef: {name: ledger}
          authentication: {type: scram-sha-512}
          acls: [{resource: {type: topic, name: drafts}, operations: [Read, Write, Describe]}]

        """;

    private static readonly string[] Resources =
    [
        Cluster,
        $"kafkatopic/{Topic}",
        "kafkatopic/drafts",
        "kafkauser/clerk",
        "kafkauser/author",
        "kafkabackup/ledger",
    ];

    private static readonly CancellationToken None = CancellationToken.None;

    public async Task RunAsync()
    {
        await cluster.KubectlAsync("create", "namespace", Namespace);
        await cluster.WorkingCopy.PullAsync(None);
        await PushAsync("Add the ledger", ("ledger/kafka.yaml", Manifests));
        await using var bucket = await BackupBucket.StartAsync(cluster.Nodes, Namespace, "ledger");
        await PushAsync("Back up the ledger", ("ledger/backup.yaml", bucket.Manifest));
        await WaitForResourcesAsync();
        var (certificate, password) = (await ReadSecretAsync("clerk"), await ReadSecretAsync("author"));
        var clerk = new Kcat(await ConfigureAsync(certificate, "tls"), Topic, cluster.Nodes);
        var (before, waiting, after) = (Records("before"), Records("waiting"), Records("after"));
        await clerk.WaitForTopicAsync();
        await clerk.WriteAsync(before);
        // Kafka 4 rejects the SCRAM messages of the librdkafka that kcat may have.
        await BulkRecords.WriteAsync(await ConfigureAsync(password, "scram"), "drafts", partitions: 3, count: 30);
        AssertSame(before, await clerk.ReadAsGroupAsync("clerk"));

        await AssertDeniedAsync("KU-103", "kafkauser/clerk");
        await AssertDeniedAsync("GEN-189", "pvc", "--all");
        await AssertDeniedAsync("GEN-190", "secret/ledger-clients-ca-key");

        var removal = await PushAsync("Remove the ledger", ("ledger/kafka.yaml", null), ("ledger/backup.yaml", null));
        await cluster.WaitUntilAsync(
            async () => (await cluster.FindAsync(Cluster, Namespace))!["status"]!["approval"] is not null,
            "the deletion to need an approval"
        );
        await clerk.WriteAsync(waiting);
        await ApproveAsync(removal);
        await AssertNamespaceStaysAsync();

        await cluster.WorkingCopy.GitAsync(None, "revert", "--no-commit", removal);
        await PushAsync("Bring the ledger back");
        await WaitForResourcesAsync();

        AssertSame([.. before, .. waiting], await clerk.ReadAsync(before.Length + waiting.Length));
        await BulkRecords.AssertAllPresentAsync(
            await ConfigureAsync(password, "scram"),
            "drafts",
            partitions: 3,
            count: 30
        );
        await AssertUnchangedAsync(certificate, "user.key");
        await AssertUnchangedAsync(password, "password");
        await clerk.WriteAsync(after);
        AssertSame([.. waiting, .. after], await clerk.ReadAsGroupAsync("clerk"));
        cluster.LogStep("the old credentials read every record, and the group continues");

        string[] all = [.. before, .. waiting, .. after];
        var copy = new Kcat(
            await ConfigureAsync(certificate, "tls"),
            await bucket.RestoreCopyAsync(Topic),
            cluster.Nodes
        );
        AssertSame(all, await copy.ReadAsync(all.Length));
        cluster.LogStep("the backup continues");
    }

    private static string[] Records(string prefix) =>
        [.. Enumerable.Range(0, 100).Select(number => $"{prefix} {number}")];

    private static void AssertSame(string[] expected, IEnumerable<string> actual) =>
        Assert.Equal(expected.Order(StringComparer.Ordinal), actual.Order(StringComparer.Ordinal));

    /// <summary>Without <c>--now</c>, the cluster would wait for the deletion delay of its topics.</summary>
    private async Task ApproveAsync(string commit)
    {
        cluster.LogStep(
            (await cluster.RunCliAsync("operations", "approve", "--commit", commit, "--now")).EnsureSuccess().Output
        );
        foreach (var resource in Resources)
            await cluster.WaitUntilAsync(
                async () => await cluster.FindAsync(resource, Namespace) is null,
                $"{resource} to be deleted"
            );
        Assert.Empty(await cluster.PodsIn(Namespace).GetUidsAsync("ledger"));
        cluster.LogStep("cluster deleted");
    }

    private async Task AssertDeniedAsync(string rule, params string[] objects)
    {
        var deletion = await cluster.Nodes.Kubectl.RunAsync(
            None,
            ["delete", "--wait=false", "-n", Namespace, .. objects]
        );
        cluster.LogStep(deletion.Error);
        Assert.Contains(rule, deletion.Error, StringComparison.Ordinal);
    }

    private async Task AssertNamespaceStaysAsync()
    {
        await AssertDeniedAsync("GEN-187", $"namespace/{Namespace}");
        var api = cluster.Kubernetes.CoreV1;
        Assert.Null((await api.ReadNamespaceAsync(Namespace)).DeletionTimestamp());
        Assert.Equal(
            ["Retain", "Retain"],
            from volume in (await api.ListPersistentVolumeAsync()).Items
            where volume.Spec.ClaimRef?.NamespaceProperty == Namespace
            select volume.Spec.PersistentVolumeReclaimPolicy
        );
    }

    private async Task<string> PushAsync(string message, params (string File, string? Text)[] files)
    {
        var texts = files.ToDictionary(file => file.File, file => file.Text, StringComparer.Ordinal);
        var commit = await cluster.WorkingCopy.CommitAndPushAsync(texts, message, None);
        var run = await cluster.RunCliAsync("reconcile");
        cluster.LogStep($"{message}\n{run.Output}{run.Error}");
        return commit;
    }

    private async Task WaitForResourcesAsync()
    {
        foreach (var resource in Resources)
            await cluster.WaitForReadyAsync(resource, Namespace);
        cluster.LogStep("all resources ready");
    }

    private Task<V1Secret> ReadSecretAsync(string user) =>
        cluster.Kubernetes.CoreV1.ReadNamespacedSecretAsync(user, Namespace);

    private async Task AssertUnchangedAsync(V1Secret old, string key) =>
        Assert.True(
            (await ReadSecretAsync(old.Name())).Data[key].SequenceEqual(old.Data[key]),
            $"{key} of the Secret {old.Name()} has changed."
        );

    /// <summary>Reads the address each time, because Kubernetes assigns new node ports to a cluster that returns.</summary>
    private async Task<ClientConfig> ConfigureAsync(V1Secret user, string listener)
    {
        var listeners = (await cluster.FindAsync(Cluster, Namespace))!["status"]!["listeners"]!.AsArray();
        var status = listeners.Single(entry => (string?)entry!["name"] == listener)!;
        return ClientConfigs.OfUser(user, (string)status["bootstrapServers"]!);
    }
}
