using GitOpsKafka.Tests.Simulation.Groups;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Simulation.Users;

public sealed class ExternalAdoptionTests
{
    [Fact]
    public void Revert_of_a_failed_adoption_keeps_the_user_although_deletions_are_allowed() =>
        GroupPlatform.Run(async platform =>
        {
            platform.ClusterSpec = "allowDeletion: true";
            await platform.CommitAsync(spec: null);
            var kafka = platform.Platform.Environment.Kafka.For(SimulatedServers.KeyOfKafkaAt(ExternalHosts.Kafka));
            await kafka.SetPasswordAsync("billing", new Password("legacy"), 8192, default);
            var user = GroupPlatform.Dependent(
                ResourceKey.Of("KafkaUser", "streaming", "billing"),
                "authentication: {type: scram-sha-512, iterations: 4096, "
                    + "password: {secretKeyRef: {name: missing, key: password}}}"
            );

            await platform.PushAsync(spec: null, user);
            await platform.Platform.WaitAsync(TimeSpan.FromMinutes(2));
            await platform.CommitAsync(spec: null);

            Assert.True(platform.Kafka.Accepts("billing", "legacy"));
        });
}
