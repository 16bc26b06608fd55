using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Tests.Simulation.Generated.Crashes;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Simulation.Operations;

public sealed class RotationRecordTests
{
    private static readonly ResourceKey User = ResourceKey.Of("KafkaUser", "streaming", "checkout");

    private static readonly ManifestSet Secured = Baselines.Get("secured").Manifests;

    [Fact]
    public void Each_rotation_of_a_password_has_a_record_with_its_cause() =>
        RecordedPlatform.Run("credential-rotation", Secured, async platform =>
        {
            await RotateAsync(platform, User, MetadataKeys.Rotate, "first");
            await platform.ExpectAsync("Succeeded");
            await platform.PushAsync(
                WrittenWorkloads.Patch(
                    Secured,
                    User,
                    """{"metadata": {"annotations": {"gitopskafka.io/rotate": "second"}}}"""
                )
            );
            await platform.ExpectAsync("Succeeded", "Succeeded");

            Assert.Equal(
                [("first", "kubectl", null), ("second", "commit", platform.Head)],
                platform.Records.Select(record =>
                    (record.Text("spec", "request"), record.Text("spec", "cause"), record.Text("spec", "commit"))
                )
            );
        });

    [Theory]
    [InlineData("{}")]
    [SoakData("""{"rotation": {"gracePeriod": "1m"}}""")]
    public void Revert_to_an_earlier_value_keeps_the_credential(string authentication)
    {
        var initial = WrittenWorkloads.Patch(Secured, User, $$"""{"spec": {"authentication": {{authentication}} } }""");
        RecordedPlatform.Run("credential-rotation", initial, async platform =>
        {
            var original = ReadPassword();
            await PushAsync("first");
            await PushAsync("second");
            var rotated = ReadPassword();
            Assert.NotEqual(original, rotated);

            foreach (var value in new[] { "first", null, "second" })
            {
                await PushAsync(value);
                Assert.Equal(rotated, ReadPassword());
            }

            Assert.Empty(await platform.Platform.FindProblemsAsync());
            await PushAsync("third");
            await platform.ExpectAsync("Succeeded", "Succeeded", "Succeeded");
            Assert.NotEqual(rotated, ReadPassword());

            async Task PushAsync(string? value)
            {
                var patch = $$"""{"metadata": {"annotations": {"gitopskafka.io/rotate": "{{value}}"} } }""";
                await platform.PushAsync(value is null ? initial : WrittenWorkloads.Patch(initial, User, patch));
                await platform.Platform.WaitAsync(TimeSpan.FromMinutes(6));
            }

            string? ReadPassword() =>
                platform
                    .Platform.Environment.Kubernetes.Store.Find(new(ResourceType.Secrets, User.Namespace, User.Name))!
                    .Object.Text("data", "password");
        });
    }

    [Fact]
    public void Rotation_has_its_result_as_soon_as_the_user_has_it() =>
        RecordedPlatform.Run("credential-rotation", Secured, async platform =>
        {
            await RotateAsync(platform, User, MetadataKeys.Rotate, "first");
            var store = platform.Platform.Environment.Kubernetes.Store;
            for (var second = 0; second < 300 && Rotation() is null; second++)
                await platform.Platform.WaitAsync(TimeSpan.FromSeconds(1));

            await platform.Platform.CauseAsync(new Incident.ResourceDeleted(User));

            await platform.ExpectAsync("Succeeded");

            string? Rotation() => store.Find(ResourceKinds.ObjectOf(User))!.Object.Text("status", "rotation");
        });

    [Fact]
    public void Rotation_completes_although_its_annotation_is_removed_after_a_crash()
    {
        const string Graceful = """{"spec": {"authentication": {"rotation": {"gracePeriod": "1m"}}}}""";
        RecordedPlatform.Run("credential-rotation", WrittenWorkloads.Patch(Secured, User, Graceful), async platform =>
        {
            await RotateAsync(platform, User, MetadataKeys.Rotate, "first");
            await platform.ExpectAsync("Running");

            platform.Platform.Kill("worker");
            await platform.Platform.CauseAsync(new Incident.ResourceAnnotated(User, MetadataKeys.Rotate, null));

            await platform.ExpectAsync("Succeeded");
            var live = platform.Platform.Environment.Kubernetes.Store.Find(ResourceKinds.ObjectOf(User))!.Object;
            Assert.Equal("first", live.Text("status", "rotation"));
        });
    }

    [Fact]
    public void Graceful_rotation_runs_until_the_revocation_and_the_next_one_waits()
    {
        const string Graceful = """{"spec": {"authentication": {"rotation": {"gracePeriod": "5m"}}}}""";
        RecordedPlatform.Run("credential-rotation", WrittenWorkloads.Patch(Secured, User, Graceful), async platform =>
        {
            await RotateAsync(platform, User, MetadataKeys.Rotate, "first");
            await platform.Platform.WaitAsync(TimeSpan.FromMinutes(2));
            Assert.StartsWith("the previous credential works until", platform.Records[0].Text("status", "message"));

            await RotateAsync(platform, User, MetadataKeys.Rotate, "second");
            await platform.ExpectAsync("Running", "Waiting");
            await platform.ExpectAsync("Succeeded", "Running");
            await platform.ExpectAsync("Succeeded", "Succeeded");

            var users = await platform
                .Platform.Environment.Kafka.For(OperatedCluster.Key)
                .DescribeUsersAsync(null, default);
            Assert.Single(users, user =>
                user.Key.StartsWith("checkout", StringComparison.Ordinal) && user.Value.Iterations is not null
            );
        });
    }

    [Theory]
    [SoakData("cluster")]
    [InlineData("clients")]
    public void Rotation_of_a_CA_runs_until_the_new_one_issues(string kind) =>
        RecordedPlatform.Run("ca-rotation", Secured, async platform =>
        {
            await RotateAsync(platform, OperatedCluster.Key, MetadataKeys.RotateCa, kind);
            await platform.ExpectAsync("Running");
            Assert.Equal($"CN=orders {kind} CA v1", IssuerOf(platform, kind));
            Assert.Equal("kubectl", platform.Records[0].Text("spec", "cause"));

            await platform.ExpectAsync("Succeeded");

            Assert.Equal($"CN=orders {kind} CA v2", IssuerOf(platform, kind));
            Assert.Equal($"{kind}-ca", platform.Records[0].Text("spec", "target"));
        });

    [Theory]
    [InlineData("cluster:second", "Succeeded", "v3")]
    [InlineData("cluster", "Withdrawn", "v2")]
    public void Second_rotation_of_a_CA_waits_for_the_first(string lastRequest, string result, string version) =>
        RecordedPlatform.Run("ca-rotation", Secured, async platform =>
        {
            await RotateAsync(platform, OperatedCluster.Key, MetadataKeys.RotateCa, "cluster");
            await platform.ExpectAsync("Running");
            await RotateAsync(platform, OperatedCluster.Key, MetadataKeys.RotateCa, "cluster:second");
            await platform.ExpectAsync("Running", "Waiting");

            await RotateAsync(platform, OperatedCluster.Key, MetadataKeys.RotateCa, lastRequest);
            await platform.Platform.WaitAsync(TimeSpan.FromMinutes(15));

            await platform.ExpectAsync("Succeeded", result);
            Assert.Equal($"CN=orders cluster CA {version}", IssuerOf(platform, "cluster"));
        });

    private static string IssuerOf(RecordedPlatform platform, string kind)
    {
        var key = new ObjectKey(ResourceType.Secrets, "streaming", $"orders-{kind}-ca-key");
        var secret = platform.Platform.Environment.Kubernetes.Store.Find(key)!.Object;
        return Certificate.ReadAll(SecretText.Read(secret, "ca.crt")!)[0].Subject;
    }

    private static Task RotateAsync(RecordedPlatform platform, ResourceKey key, string annotation, string value) =>
        platform.Platform.CauseAsync(new Incident.ResourceAnnotated(key, annotation, value));
}
