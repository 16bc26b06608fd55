using GitOpsKafka.Worker.Migrations;

namespace GitOpsKafka.Tests.Integration;

/// <summary>Strimzi's Secrets have the same names as ours. The API server and its garbage collector are real.</summary>
[Collection(LivePlatformCollection.Name)]
public sealed class ForeignSecretTests(LivePlatform platform, ITestOutputHelper output) : LiveTests(platform, output)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(90);

    [SkippableFact]
    public Task CA_key_of_Strimzi_survives_a_cluster_of_the_same_name() =>
        RunOnPlatformAsync(async () =>
        {
            var secret = await CreateSecretAsync("rival-cluster-ca", "ca.key", owners: "");

            await PushClusterAsync("rival");
            await WaitForNameTakenAsync(KeyOf("KafkaCluster", "rival"), secret);
            await RemoveAsync("KafkaCluster", "rival");

            Assert.Equal(secret.ResourceVersion, (await GetLiveAsync(secret.Key)).ResourceVersion);
        });

    [SkippableFact]
    public Task Secret_of_a_Strimzi_user_survives_a_user_of_the_same_name() =>
        RunOnPlatformAsync(async () =>
        {
            const string Owner = "{apiVersion: kafka.strimzi.io/v1beta2, kind: KafkaUser, name: pilot, uid: strimzi}";
            const string User = """
                apiVersion: gitopskafka.io/v1alpha1
                kind: KafkaUser
                metadata: {name: pilot, namespace: streaming}
                spec: {clusterRef: {name: harbor}, authentication: {type: scram-sha-512}}
                """;
            var secret = await CreateSecretAsync("pilot", "password", Owner);
            await PushClusterAsync("harbor");

            await Platform.PushAsync(Files(("pilot.yaml", User)), "Add pilot");
            await WaitForNameTakenAsync(KeyOf("KafkaUser", "pilot"), secret);
            await RemoveAsync("KafkaUser", "pilot");
            await RemoveAsync("KafkaCluster", "harbor");

            Assert.Equal(secret.ResourceVersion, (await GetLiveAsync(secret.Key)).ResourceVersion);
        });

    [SkippableFact]
    public Task Secret_that_an_earlier_release_adopted_stops_the_upgrade_until_it_is_handed_over() =>
        RunOnPlatformAsync(async () =>
        {
            var secret = await CreateSecretAsync("heir-cluster-ca", "ca.key", owners: "");
            var cluster = KeyOf("KafkaCluster", "heir");
            await PushClusterAsync("heir");
            await WaitForNameTakenAsync(cluster, secret);
            var adoption = $$"""
                {"labels": {"gitopskafka.io/cluster": "heir"},
                 "ownerReferences": [{"apiVersion": "gitopskafka.io/v1alpha1", "kind": "KafkaCluster", "name": "heir",
                                      "uid": "{{(await GetLiveAsync(cluster)).Uid}}", "controller": true}]}
                """;

            var patch = secret.ToApplyPatch("metadata", JsonNode.Parse(adoption)!.AsObject());
            await Platform.Api.ApplyAsync(patch, new ApplyOptions("gitopskafka"), default);
            await Eventually.TrueAsync(
                async () => await Platform.Api.GetAsync(KeyOf(secret.Key.Type, "heir-brokers-certs"), default) != null,
                "the certificates to be issued",
                Timeout
            );

            var shared = Assert.Single(await CheckAsync());
            var command = shared.Remedy.Split("kubectl ")[^1].Replace("'", "").Split(' ');
            (await Platform.Kubectl.RunAsync("", default, command)).EnsureSuccess();

            Assert.Equal("Secret/streaming/heir-cluster-ca", $"{shared.Resource}");
            Assert.Empty(await CheckAsync());
            Assert.Equal($"{secret.At("data", "ca.key")}", $"{(await GetLiveAsync(secret.Key)).At("data", "ca.key")}");
            await RemoveAsync("KafkaCluster", "heir");

            async Task<List<UnfinishedOperation>> CheckAsync() =>
                (await UpgradeCheck.RunAsync(Platform.Api, "streaming", default)).FindAll(found =>
                    found.Resource.Name.StartsWith("heir", StringComparison.Ordinal)
                );
        });

    private async Task<KubeObject> CreateSecretAsync(string name, string key, string owners)
    {
        var manifest = $$"""
            apiVersion: v1
            kind: Secret
            metadata:
              name: {{name}}
              namespace: streaming
              labels: {app.kubernetes.io/managed-by: strimzi-cluster-operator}
              ownerReferences: [{{owners}}]
            data: { {{key}}: dGhlaXJz }
            """;
        (await Platform.Kubectl.RunAsync(manifest, default, "create", "-f", "-")).EnsureSuccess();
        return await GetLiveAsync(KeyOf(ResourceType.Secrets, name));
    }

    /// <summary>The second cluster remains, because the reconciler does not prune an empty repository.</summary>
    private Task<string> PushClusterAsync(string name) =>
        Platform.PushAsync(
            Files(($"{name}.yaml", ClusterManifest(name)), ("bystander.yaml", ClusterManifest("bystander"))),
            $"Add {name}"
        );

    private static string ClusterManifest(string name) =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaCluster
            metadata: {name: {{name}}, namespace: streaming}
            spec:
              version: 4.2.1
              allowDataLoss: true
              internalTls: false
              authorization: {type: none}
              controllers: {replicas: 3, storage: {ephemeral: true} }
              brokers: {replicas: 3, storage: {ephemeral: true} }
              listeners: [{name: login, port: 9093, tls: true, authentication: {type: scram-sha-512} }]
            """;

    private Task WaitForNameTakenAsync(ObjectKey resource, KubeObject secret) =>
        Eventually.TrueAsync(
            async () =>
                (await Platform.Api.GetAsync(resource, default))?.FindTrueCondition("Stalled")
                    is { Reason: "NameTaken" } stalled
                && stalled.Message.Contains($"{secret.Key}", StringComparison.Ordinal),
            $"{resource} to name {secret.Key}",
            Timeout
        );

    private async Task RemoveAsync(string kind, string name)
    {
        await Platform.PushAsync(Files(($"{name}.yaml", null)), $"Remove {name}");
        await Eventually.TrueAsync(
            async () => await Platform.Api.GetAsync(KeyOf(kind, name), default) is null,
            $"{name} to be deleted",
            Timeout
        );
        await Eventually.TrueAsync(
            async () => await Platform.Api.GetAsync(KeyOf(ResourceType.Secrets, $"{name}-clients-ca"), default) is null,
            "the garbage collector",
            Timeout
        );
    }
}
