using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Kinds.Users.Rotations;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Tests.Simulation.Approvals;
using static GitOpsKafka.Tests.Simulation.Approvals.GuardedPlatform;

namespace GitOpsKafka.Tests.Simulation.Users;

/// <summary>Tests the requests that arrive before a worker has rebuilt the status of a user.</summary>
public sealed class LostUserStatusTests
{
    private const string File = "kafka/users/export.yaml";

    private static readonly ResourceKey Export = ResourceKey.Of("KafkaUser", "streaming", "export");

    [Fact]
    public void Rotation_has_a_record_and_the_status_keeps_its_value_after_a_revert() =>
        RunWithLogin(async platform =>
        {
            await platform.CommitAsync(File, Manifest("first"));
            var first = platform.Kafka.Users.PasswordOf("export")!;

            await RemoveStatusAsync(platform);
            await platform.CommitAsync(File, Manifest("second"));

            Assert.False(platform.Kafka.Accepts("export", first));
            Assert.Equal(["first Skipped", "second Succeeded"], DescribeRotations(platform));
            var second = platform.Kafka.Users.PasswordOf("export")!;

            await RemoveStatusAsync(platform);
            await platform.CommitAsync(File, Manifest("first"));

            Assert.True(platform.Kafka.Accepts("export", second));
            Assert.Equal("second", platform.Find(Export)!.At("status", "rotation")?.GetString());
            Assert.Equal(["first Skipped", "second Succeeded"], DescribeRotations(platform));
        });

    [Fact]
    public void Quota_that_Git_removes_is_removed_from_Kafka() =>
        RunWithLogin(async platform =>
        {
            await platform.CommitAsync(File, Manifest("first", ", quotas: {requestPercentage: 5}"));
            Assert.NotEqual(QuotaLimits.None, platform.Kafka.Users.View("export")["export"].Quotas);

            await RemoveStatusAsync(platform);
            await platform.CommitAsync(File, Manifest("first"));

            Assert.Equal(QuotaLimits.None, platform.Kafka.Users.View("export")["export"].Quotas);
        });

    [Fact]
    public void Approved_takeover_removes_a_foreign_ACL_and_runs_the_waiting_rotation() =>
        RunWithLogin(async platform =>
        {
            // Only the status shows that an adopted principal belongs to its resource.
            platform.Kafka.Users.SetPassword("export", new Password("legacy"), 4096);
            await platform.CommitAsync(File, Manifest("first"));
            await platform.AnnotateAsync(Export, platform.SuggestionOf(Export));
            await platform.AnnotateAsync(Export, value: null);
            var first = platform.Kafka.Users.PasswordOf("export")!;
            Assert.False(platform.Kafka.Accepts("export", "legacy"));
            var topic = new AclResource { Type = AclResourceType.Topic, Name = "ledger" };

            await RemoveStatusAsync(platform);
            platform.Kafka.Users.AddAcls(
                "export",
                [new AclBinding(topic, AclOperation.Read, AclPermission.Allow, "*")]
            );
            await platform.CommitAsync(File, Manifest("second"));

            Assert.Equal(NeededApproval.Code, platform.BlockOf(Export)?.Code);
            Assert.Single(platform.Kafka.Users.View("export")["export"].Acls);
            Assert.True(platform.Kafka.Accepts("export", first));

            await platform.AnnotateAsync(Export, $"takeover=export{Until}");

            Assert.Null(platform.BlockOf(Export));
            Assert.Empty(platform.Kafka.Users.View("export")["export"].Acls);
            Assert.False(platform.Kafka.Accepts("export", first));
            Assert.Equal(["first Succeeded", "second Succeeded"], DescribeRotations(platform));
        });

    private static void RunWithLogin(Func<GuardedPlatform, Task> scenario) =>
        Run(async platform =>
        {
            const string Login = "    - {name: login, port: 9094, tls: true, authentication: {type: scram-sha-512}}\n";
            await platform.CommitAsync(
                ClusterFile,
                ClusterYaml.Replace("  config:", $"{Login}  config:", StringComparison.Ordinal)
            );
            Assert.True(await platform.Platform.SettleAsync());
            await scenario(platform);
        });

    private static async Task RemoveStatusAsync(GuardedPlatform platform)
    {
        foreach (var manager in (string[])[MetadataKeys.StatusManager, MetadataKeys.AcceptanceManager])
        {
            var empty = platform.Find(Export)!.ToApplyPatch("status", new JsonObject());
            await platform.Platform.Environment.Kubernetes.ApplyStatusAsync(empty, new ApplyOptions(manager), default);
        }
    }

    private static IEnumerable<string> DescribeRotations(GuardedPlatform platform) =>
        from live in platform.Platform.Environment.Kubernetes.Store.List(ResourceType.KafkaOperations, null).Items
        let record = KafkaOperation.Read(live)!
        where record.Spec.Type == RotationOperation.Instance.Name
        orderby record.Spec.Request
        select $"{record.Spec.Request} {record.Status.Phase}";

    private static string Manifest(string rotation, string fields = "") =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaUser
            metadata:
              name: export
              namespace: streaming
              annotations: { {{MetadataKeys.Rotate}}: {{rotation}} }
            spec: {clusterRef: {name: main}, authentication: {type: scram-sha-512}{{fields}} }

            """;
}
