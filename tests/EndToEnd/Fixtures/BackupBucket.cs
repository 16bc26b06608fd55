using System.Net;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>An S3 server for the backup of one KafkaCluster. The KafkaBackup has the name of the cluster.</summary>
internal sealed class BackupBucket(SeaweedServer store, Kubectl kubectl, string @namespace, string cluster)
    : IAsyncDisposable
{
    private const string Image = $"{ProductImage.Repository}:{ProductImage.Tag}";

    private static readonly TimeSpan WaitTimeout = TimeSpan.FromMinutes(4);

    public string Manifest =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaBackup
            metadata: {name: {{cluster}}, namespace: {{@namespace}} }
            spec:
              clusterRef: {name: {{cluster}} }
              interval: 10s
              image: {{Image}}
              storage:
                s3:
                  endpoint: {{store.Endpoint}}
                  allowCleartext: true
                  bucket: {{store.Bucket}}
                  prefix: {{cluster}}
                  credentials:
                    accessKeyId: {secretKeyRef: {name: bucket, key: id} }
                    secretAccessKey: {secretKeyRef: {name: bucket, key: secret} }
            """;

    /// <summary>Starts the server, and creates the Secret with its credentials.</summary>
    public static async Task<BackupBucket> StartAsync(NodeCluster nodes, string @namespace, string cluster)
    {
        var dependencies = TestDependencies.Current;
        Skip.If(dependencies.SeaweedSkipReason is not null, dependencies.SeaweedSkipReason);
        var store = await SeaweedServer.StartAsync(dependencies, IPAddress.Parse(nodes.Host), default);
        var secret = $$"""
            apiVersion: v1
            kind: Secret
            metadata: {name: bucket, namespace: {{@namespace}} }
            stringData: {id: "{{store.AccessKeyId}}", secret: "{{store.SecretAccessKey}}"}
            """;
        (await nodes.Kubectl.ApplyAsync(secret, default)).EnsureSuccess();
        return new BackupBucket(store, nodes.Kubectl, @namespace, cluster);
    }

    /// <summary>Waits until the backup has all records that exist now, and restores one topic beside the original.</summary>
    /// <returns>The name of the restored topic.</returns>
    public async Task<string> RestoreCopyAsync(string topic)
    {
        var now = DateTimeOffset.UtcNow;
        await WaitAsync($"kafkabackup/{cluster}", ".status.lastRecoverablePoint.time", time =>
            time.Length > 0 && DateTimeOffset.Parse(time, CultureInfo.InvariantCulture) > now
        );
        var copy = $"{topic}-restored";
        var restore = $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaRestore
            metadata: {name: copy, namespace: {{@namespace}} }
            spec:
              clusterRef: {name: {{cluster}} }
              backupRef: {name: {{cluster}} }
              image: {{Image}}
              topics: {include: [{{topic}}]}
              rename: [{from: {{topic}}, to: {{copy}} }]
              activeGroups: RemoveMembers
            """;
        (await kubectl.ApplyAsync(restore, default)).EnsureSuccess();
        await WaitAsync("kafkarestore/copy", ".status.conditions[?(@.type==\"Ready\")].status", ready =>
            ready == "True"
        );
        await kubectl.GetAsync(default, "delete", "kafkarestore/copy", $"--namespace={@namespace}");
        return copy;
    }

    public ValueTask DisposeAsync() => store.DisposeAsync();

    private Task WaitAsync(string resource, string path, Func<string, bool> condition) =>
        Eventually.TrueAsync(
            async () =>
            {
                // Each start of kubectl takes CPU time from the pods.
                await Task.Delay(TimeSpan.FromSeconds(2));
                return condition(
                    await kubectl.GetAsync(
                        default,
                        "get",
                        resource,
                        $"--namespace={@namespace}",
                        $"-o=jsonpath={{{path}}}"
                    )
                );
            },
            $"{path} of {resource}",
            WaitTimeout
        );
}
