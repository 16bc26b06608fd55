using GitOpsKafka.Clients.Registries;
using GitOpsKafka.Core.Kinds.Schemas;
using GitOpsKafka.Tests.Integration.ExternalClusters;
using GitOpsKafka.Tests.Integration.Schemas;

namespace GitOpsKafka.Tests.Integration.ExternalServices;

/// <summary>Replaces a real registry with an empty one behind the same URL, with the whole product.</summary>
[Collection(LivePlatformCollection.Name)]
[Trait("Category", "Soak")]
public sealed class LostSchemaIdTests(LivePlatform platform, ITestOutputHelper output) : LiveTests(platform, output)
{
    private const string Lost = "SchemaIdsLost";

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(3);

    [SkippableFact]
    public Task Empty_registry_assigns_no_id_until_it_is_restored_or_the_loss_is_accepted() =>
        RunOnPlatformAsync(async () =>
        {
            var skipReason = TestDependencies.Current.ApicurioSkipReason;
            Skip.If(skipReason is not null, skipReason);
            await using var original = new ApicurioRegistry();
            await using var empty = new ApicurioRegistry();
            using var ca = new CertificateAuthority("registry");
            await using var gateway = await ApiGateway.StartAsync(ca);
            await using var team = await ExternalTeam.CreateAsync(Platform, "archivists");
            await original.WaitUntilReadyAsync();
            await empty.WaitUntilReadyAsync();
            gateway.Backend = original.Url;
            await team.SetSecretAsync(new Dictionary<string, string> { ["ca.crt"] = ca.CertificatePem });
            var registry = team.Manifest(
                "ExternalSchemaRegistry",
                "legacy",
                $"connection: {{url: '{gateway.Url}', tls: {{caSecretRef: {{name: legacy, key: ca.crt}}}}}}, mode: Manage"
            );
            var manifests = registry + Subject(team, "orders") + Subject(team, "loans") + Subject(team, "claims");
            await team.PushAsync(manifests);
            await WaitForAsync(team, "SchemaRegistered", "orders", "loans", "claims");
            await AssertOnlyOwnLevelsAreReadAsync(original);

            // Apicurio does not report its counter, so the highest ID is the hardest one to recognize as deleted.
            var ids = await IdsAsync(team, "orders", "loans", "claims");
            var newest = ids.MaxBy(entry => entry.Value).Key;
            await original.SendAsync(HttpMethod.Delete, $"subjects/{newest}");
            await original.SendAsync(HttpMethod.Delete, $"subjects/{newest}?permanent=true");
            await Eventually.TrueAsync(
                async () => (await original.SendAsync(HttpMethod.Get, "subjects")).Contains(newest),
                "the deleted subject to be registered again",
                Timeout
            );
            await WaitForAsync(team, "SchemaRegistered", newest);

            gateway.Backend = empty.Url;
            manifests += Subject(team, "returns");
            await team.PushAsync(manifests);
            await WaitForAsync(team, Lost, "orders", "loans", "claims");
            Assert.Contains("restore the registry", await team.WaitForAsync("Schema/orders", "Blocked", Lost, Timeout));
            string[] plan = ["plan", "-", "--with-kafka", "--source", "platform", "--kubeconfig", Platform.Kubeconfig];
            var preview = await ToolRun.RunAsync(
                "dotnet",
                [Checkout.GetProgramPath("cli"), .. plan],
                default,
                input: manifests + Subject(team, "refunds")
            );
            Output.WriteLine(preview.Output + preview.Error);
            Assert.Matches(@"/refunds\n(  .*\n)*  blocked: .*has lost schema IDs", preview.Output);
            Assert.Equal("[]", await empty.SendAsync(HttpMethod.Get, "subjects"));

            gateway.Backend = original.Url;
            await WaitForAsync(team, "SchemaRegistered", "orders", "loans", "claims", "returns");
            foreach (var (name, id) in await IdsAsync(team, "orders", "loans", "claims", "returns"))
                Assert.Contains(name, await original.SendAsync(HttpMethod.Get, $"schemas/ids/{id}"));

            gateway.Backend = empty.Url;
            await WaitForAsync(team, Lost, "orders", "loans", "claims", "returns");
            Assert.Equal("[]", await empty.SendAsync(HttpMethod.Get, "subjects"));
            await team.KubectlAsync(
                "annotate",
                "gkesr",
                "legacy",
                $"{MetadataKeys.Approve}=schema-id-loss until 2099-01-01"
            );
            await WaitForAsync(team, "SchemaRegistered", "orders", "loans", "claims", "returns");
            await team.WaitForUnblockedAsync("Schema/orders");

            gateway.Backend = new UriBuilder(empty.Url) { Path = "/missing/" }.Uri;
            await Eventually.TrueAsync(
                async () => GetConditionStatus((await team.FindAsync("Schema/orders"))!, "Ready") == "Unknown",
                "Ready to be unknown",
                Timeout
            );
        });

    private static async Task AssertOnlyOwnLevelsAreReadAsync(ApicurioRegistry registry)
    {
        var client = (RegistryClient)registry.Client;
        await client.SetCompatibilityAsync(null, SchemaCompatibility.Backward, default);
        await client.SetCompatibilityAsync("loans", SchemaCompatibility.None, default);

        Assert.Null((await client.ReadLatestAsync("orders", default))!.Spec.Compatibility);
        Assert.Equal(SchemaCompatibility.None, (await client.ReadLatestAsync("loans", default))!.Spec.Compatibility);
    }

    private static string Subject(ExternalTeam team, string name) =>
        team.Manifest(
            "Schema",
            name,
            "schemaRegistryRef: {kind: ExternalSchemaRegistry, name: legacy}, "
                + $$"""schema: '{"type": "fixed", "name": "{{name}}", "size": 8}'"""
        );

    private static async Task<Dictionary<string, int>> IdsAsync(ExternalTeam team, params string[] names)
    {
        var ids = new Dictionary<string, int>(StringComparer.Ordinal);
        foreach (var name in names)
            ids[name] = ResourceJson.Read<Schema>((await team.FindAsync($"Schema/{name}"))!.Json).Status!.Id!.Value;
        return ids;
    }

    private static async Task WaitForAsync(ExternalTeam team, string reason, params string[] names)
    {
        foreach (var name in names)
            await team.WaitForAsync($"Schema/{name}", "Ready", reason, Timeout);
    }
}
