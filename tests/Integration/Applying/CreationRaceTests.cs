using GitOpsKafka.Cli.Install;
using GitOpsKafka.Clients.Leases;
using GitOpsKafka.Worker.Writes;

namespace GitOpsKafka.Tests.Integration.Applying;

[Collection(BareApiServer.Collection)]
public sealed class CreationRaceTests(BareApiServer server)
{
    private static readonly ApplyOptions Ours = new("gitopskafka");

    [SkippableFact]
    public async Task Service_that_appears_after_the_check_is_not_adopted()
    {
        var (_, api) = await server.GetAsync();
        var owned = new OwnedKubernetes(new RacingKubernetes(api), new NameConflicts(TimeProvider.System));
        var desired = Service("raced", "orders");

        var failure = await Assert.ThrowsAsync<KubernetesApiException>(() => owned.ApplyAsync(desired, Ours, default));

        Assert.Equal("NameTaken", failure.Reason);
        Assert.Equal("theirs", (await api.GetAsync(desired.Key, default))!.Label("gitopskafka.io/cluster"));
    }

    [SkippableFact]
    public async Task Every_installed_type_is_created_only_once()
    {
        var (_, api) = await server.GetAsync();
        var lease = Lease.CreateManifest(new ObjectKey(ResourceType.Leases, "default", "once"));
        var installed = InstallManifests
            .Render(InstallConfig.Default("once", "1.0.0"))
            .DistinctBy(item => item.Key.Type);

        foreach (var item in installed.Append(KubeObject.Of(ResourceType.Leases, lease)).Append(Service("once", "a")))
        {
            var desired = Preconditions.Require(item, expected: null);
            // The fixture has the CRDs already.
            var created = await api.GetAsync(item.Key, default) is null
                ? await api.ApplyAsync(desired, Ours, default)
                : null;
            var again = await Assert.ThrowsAsync<KubernetesApiException>(() => api.ApplyAsync(desired, Ours, default));
            Assert.True(again.IsConflict, again.Message);
            if (created is not null && item.Key.Type != ResourceType.Namespaces)
                await api.DeleteAsync(item.Key, created.Uid, default);
        }
    }

    private static KubeObject Service(string name, string cluster) =>
        KubeObject.Of(
            ResourceType.Services,
            JsonNode.Parse(
                $$"""
                {"apiVersion": "v1", "kind": "Service",
                 "metadata": {"name": "{{name}}", "namespace": "default",
                              "labels": {"gitopskafka.io/cluster": "{{cluster}}"} },
                 "spec": {"type": "NodePort", "ports": [{"port": 9092, "protocol": "TCP", "nodePort": {{30100
                    + name.Length}} }]} }
                """
            )!
        );

    private sealed class RacingKubernetes(IKubernetesApi inner) : DelegatingKubernetesApi(inner)
    {
        public override async Task<KubeObject?> GetAsync(ObjectKey key, CancellationToken cancellationToken)
        {
            var live = await base.GetAsync(key, cancellationToken);
            await ApplyAsync(Service(key.Name, "theirs"), new ApplyOptions("other-operator"), cancellationToken);
            return live;
        }
    }
}
