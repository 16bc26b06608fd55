using static GitOpsKafka.Tests.Simulation.Approvals.GuardedPlatform;

namespace GitOpsKafka.Tests.Simulation.Users;

/// <summary>Tests the annotation that rotates a credential, when the user's Secret is lost or inherited.</summary>
public sealed class InheritedCredentialTests
{
    private const string File = "kafka/users/export.yaml";

    private static readonly ResourceKey Export = ResourceKey.Of("KafkaUser", "streaming", "export");

    [Fact]
    public void Rotation_revokes_a_certificate_whose_Secret_was_deleted_during_a_suspension() =>
        Run(async platform =>
        {
            await platform.CommitAsync(File, Manifest("export", "mtls", rotate: null));
            await platform.AnnotateAsync(Export, "true", MetadataKeys.Suspend);
            var api = platform.Platform.Environment.Kubernetes;
            await api.DeleteAsync(SecretOf("export"), (await api.GetAsync(SecretOf("export"), default))!.Uid, default);
            await platform.WaitAsync(minutes: 10);

            await platform.CommitAsync(File, Manifest("export", "mtls", "leak"));
            await platform.AnnotateAsync(Export, "false", MetadataKeys.Suspend);
            await platform.WaitAsync(minutes: 10);

            AssertRevoked(platform, Export);
        });

    [Fact]
    public void Rotation_revokes_the_certificate_that_a_renamed_resource_inherits() =>
        Run(async platform =>
        {
            await platform.CommitAsync(File, Manifest("former", "mtls", rotate: null));

            await platform.CommitAsync(File, Manifest("export", "mtls", "leak"));
            await platform.WaitAsync(minutes: 10);

            AssertRevoked(platform, Export);
            Assert.Empty(await platform.Platform.FindProblemsAsync());
        });

    [Fact]
    [Trait("Category", "Soak")]
    public void Renamed_resource_does_not_rotate_for_a_value_that_a_revert_has_restored() =>
        Run(async platform =>
        {
            const string Login = "    - {name: login, port: 9094, tls: true, authentication: {type: scram-sha-512}}\n";
            await platform.CommitAsync(ClusterFile, ClusterYaml.Replace("  config:", $"{Login}  config:"));
            Assert.True(await platform.Platform.SettleAsync());
            foreach (var value in new[] { "first", "second", "first" })
                await platform.CommitAsync(File, Manifest("former", "scram-sha-512", value));
            var password = platform.Kafka.Users.PasswordOf("export")!;

            await platform.CommitAsync(File, Manifest("export", "scram-sha-512", "first"));

            Assert.True(platform.Find(Export)!.IsConditionTrue("Ready"));
            Assert.True(platform.Kafka.Accepts("export", password));
            Assert.Equal("second", platform.Find(Export)!.At("status", "rotation")?.GetString());
            Assert.Empty(await platform.Platform.FindProblemsAsync());
        });

    private static void AssertRevoked(Approvals.GuardedPlatform platform, ResourceKey user)
    {
        var live = platform.Find(user)!;
        var active = live.At("status", "credentials", "activeUserName")?.GetString();
        Assert.Equal("leak", live.At("status", "rotation")?.GetString());
        Assert.Empty(platform.Kafka.Users.View("export").Values.SelectMany(view => view.Acls));
        Assert.Single(platform.Kafka.Users.View(active)[active!].Acls);
    }

    private static ObjectKey SecretOf(string name) => new(ResourceType.Secrets, "streaming", name);

    private static string Manifest(string name, string type, string? rotate) =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaUser
            metadata:
              name: {{name}}
              namespace: streaming
              annotations: { {{(rotate is null ? "" : $"{MetadataKeys.Rotate}: {rotate}")}} }
            spec:
              clusterRef: {name: main}
              userName: export
              authentication: {type: {{type}} }
              acls: [{resource: {type: topic, name: ledger}, operations: [Read]}]

            """;
}
