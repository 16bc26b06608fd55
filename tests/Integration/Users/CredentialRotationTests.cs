using Confluent.Kafka;

namespace GitOpsKafka.Tests.Integration.Users;

/// <summary>Rotates credentials on real brokers while clients keep reconnecting.</summary>
public sealed class CredentialRotationTests(ITestOutputHelper output)
{
    private const string Scram = "scram-sha-512";

    private const int StaleConnections = 3;

    private static int Rotations => Campaign.IsSoak ? 10 : 1;

    [SkippableTheory]
    [MemberData(nameof(TestedVersions.All), MemberType = typeof(TestedVersions))]
    [Trait("Category", "Soak")]
    public async Task Graceful_rotation_fails_no_connection_and_immediate_rotation_does(string version)
    {
        var skipReason = TestDependencies.Current.KafkaVersionSkipReason(version);
        Skip.If(skipReason is not null, skipReason);
        await using var cluster = new RotationCluster();
        await cluster.StartAsync(TestDependencies.Current.Kafka(version), brokerCount: Campaign.IsSoak ? 3 : 1);

        var failures = await Task.WhenAll(
            RotateUnderLoadAsync(cluster, "checkout", Scram, gracePeriod: "1h"),
            RotateUnderLoadAsync(cluster, "billing", "mtls", gracePeriod: "1h"),
            RotateUnderLoadAsync(cluster, "control", Scram, gracePeriod: null)
        );

        Assert.Empty(failures[0]);
        Assert.Empty(failures[1]);
        Assert.Contains(ErrorCode.Local_Authentication, failures[2]);
    }

    /// <returns>The errors of the failed connections.</returns>
    private async Task<List<ErrorCode>> RotateUnderLoadAsync(
        RotationCluster cluster,
        string user,
        string type,
        string? gracePeriod
    )
    {
        await cluster.CommitUserAsync(user, type, gracePeriod);
        await WaitForResultAsync(cluster, await cluster.ReadSecretAsync(user), ErrorCode.NoError);
        using var stop = new CancellationTokenSource();
        ReconnectingClient[] clients = [new(cluster, user, 0), new(cluster, user, StaleConnections)];
        var running = Task.WhenAll(clients.Select(client => client.RunAsync(stop.Token)));
        try
        {
            for (var rotation = 1; rotation <= Rotations; rotation++)
            {
                var previous = await cluster.ReadSecretAsync(user);
                await cluster.RequestRotationAsync(user, $"rotation-{rotation}");
                await cluster.CommitUserAsync(user, type, gracePeriod);
                var current = await cluster.ReadSecretAsync(user);
                await Eventually.TrueAsync(
                    () => Task.FromResult(clients.All(client => client.HasUsed(current))),
                    $"the clients of {user} to use the new credential"
                );
                if (gracePeriod is null)
                    continue;

                // The test ends the grace period itself, so that it does not depend on the speed of the machine.
                await Task.Delay(TimeSpan.FromSeconds(1));
                await cluster.CommitUserAsync(user, type, gracePeriod: "0s");
                var rejection = type == Scram ? ErrorCode.Local_Authentication : ErrorCode.TopicAuthorizationFailed;
                await WaitForResultAsync(cluster, previous, rejection);
            }
        }
        finally
        {
            await stop.CancelAsync();
            await running;
        }

        var failures = clients.SelectMany(client => client.Failures).ToList();
        output.WriteLine(
            $"{type}, {(gracePeriod is null ? "immediate" : "graceful")}, {cluster.BrokerCount} brokers: {Rotations} rotations, "
                + $"{clients.Sum(client => client.Connections)} connections, {failures.Count} failed"
        );
        return failures;
    }

    private static async Task WaitForResultAsync(RotationCluster cluster, KubeObject secret, ErrorCode expected)
    {
        foreach (var partition in Enumerable.Range(0, cluster.BrokerCount))
        {
            await Eventually.TrueAsync(
                async () => await ReconnectingClient.SendAsync(cluster, secret, partition) == expected,
                $"a write to partition {partition} with Secret {secret.Key.Name} to end with {expected}"
            );
        }
    }
}
