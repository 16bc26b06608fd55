using GitOpsKafka.Tests.Simulation.Generated.Crashes;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Simulation.Users;

public sealed class DeletedCertificateTests
{
    private static readonly ResourceKey Cluster = ResourceKey.Of("KafkaCluster", "streaming", "orders");
    private static readonly ResourceKey User = ResourceKey.Of("KafkaUser", "streaming", "checkout");

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Deletion_with_kubectl_revokes_the_certificate_of_a_user_that_Git_declares(bool lacksSecret)
    {
        var secured = Baselines.Get("secured").Manifests;
        var manifests = WrittenWorkloads.Patch(secured, User, """{"spec": {"authentication": {"type": "mtls"} } }""");
        var step = new HistoryStep("Add the user", manifests.ToFiles());
        var (before, after) = SimulatedPlatform.Run(1, async platform =>
        {
            await platform.CreateAsync(Prerequisites.For([step]));
            await platform.PushAsync(step);
            await platform.SettleAsync();
            var first = await NamesWithAclsAsync(platform);
            if (lacksSecret)
                await DeleteSecretAsync(platform);

            await platform.CauseAsync(new Incident.ResourceDeleted(User));
            await platform.SettleAsync();

            var requests = platform.Events.OfType<PlatformEvent.ChangeRequested>();
            Assert.Equal(ChangeOperation.Restore, requests.Last(request => request.Resource == User).Operation);
            Assert.Empty(await platform.FindProblemsAsync());
            return (first, await NamesWithAclsAsync(platform));
        });

        Assert.Equal(["checkout"], before);
        Assert.Matches("^checkout_[0-9a-f]{8}$", Assert.Single(after));
    }

    /// <summary>The suspension keeps the Secret from returning, and ends with the resource.</summary>
    private static async Task DeleteSecretAsync(SimulatedPlatform platform)
    {
        var kubernetes = platform.Environment.Kubernetes;
        await platform.CauseAsync(new Incident.ResourceAnnotated(User, MetadataKeys.Suspend, "true"));
        var secret = (await kubernetes.GetAsync(new(ResourceType.Secrets, User.Namespace, User.Name), default))!;
        await kubernetes.DeleteAsync(secret.Key, secret.Uid, default);
        await platform.WaitAsync(TimeSpan.FromMinutes(3));
        Assert.Null(
            (await kubernetes.GetAsync(ResourceKinds.ObjectOf(User), default))!.At("status", "certificateExpiry")
        );
    }

    private static async Task<List<string>> NamesWithAclsAsync(SimulatedPlatform platform) =>
        [
            .. from user in await platform.Environment.Kafka.For(Cluster).DescribeUsersAsync(null, default)
            where user.Key.StartsWith(User.Name, StringComparison.Ordinal) && !user.Value.Acls.IsEmpty
            select user.Key,
        ];
}
