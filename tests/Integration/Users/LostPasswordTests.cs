using GitOpsKafka.Clients.Kafka.Admin;

namespace GitOpsKafka.Tests.Integration.Users;

[Trait("Category", "Soak")]
public sealed class LostPasswordTests
{
    private const string Version = "4.3.1";

    [SkippableFact]
    public async Task Password_that_a_restarted_broker_has_lost_is_missing_until_it_is_set_again()
    {
        var password = Password.Create();
        await using var brokers = await StartWithRemovedPasswordAsync(password);
        using var intact = AdminOf(brokers.Nodes[0]);

        await brokers.Nodes[2].StopAsync(default);
        await brokers.Nodes[2].StartAsync(default);

        using var restarted = AdminOf(brokers.Nodes[2]);
        Assert.False(await HasPasswordAsync(restarted, "checkout"));
        Assert.True(await HasPasswordAsync(intact, "checkout"));
        await Eventually.TrueAsync(async () => !await HasPasswordAsync(intact, name: null), "the loss to be reported");

        await intact.SetPasswordAsync("checkout", password, 4096, default);

        await Eventually.TrueAsync(() => HasPasswordAsync(intact, name: null), "every broker to have the password");
    }

    [SkippableFact]
    public async Task Password_that_the_active_controller_has_lost_is_still_revoked()
    {
        await using var brokers = await StartWithRemovedPasswordAsync(Password.Create());
        using var intact = AdminOf(brokers.Nodes[0]);
        await RestartFromOwnSnapshotAsync(brokers.Nodes[1]);
        await RestartFromOwnSnapshotAsync(brokers.Nodes[2]);
        await MoveLeadershipAsync(from: brokers.Nodes[0], observer: brokers.Nodes[1]);
        Assert.True(await HasPasswordAsync(intact, "checkout"));

        await intact.RemovePasswordAsync("checkout", default);

        await Eventually.TrueAsync(async () => !await HasPasswordAsync(intact, "checkout"), "the revocation");
    }

    [SkippableFact]
    public async Task Standby_controller_that_has_lost_a_password_survives_its_removal()
    {
        await using var brokers = await StartWithRemovedPasswordAsync(Password.Create());
        using var intact = AdminOf(brokers.Nodes[0]);
        using var damaged = AdminOf(brokers.Nodes[2]);
        await RestartFromOwnSnapshotAsync(brokers.Nodes[2]);
        await MoveLeadershipAsync(from: brokers.Nodes[2], observer: brokers.Nodes[0]);

        await intact.RemovePasswordAsync("checkout", default);

        // A start replays the removal, so it does not depend on how soon the running node would stop.
        await brokers.Nodes[2].KillAsync();
        await brokers.Nodes[2].StartAsync(default);
        await intact.SetPasswordAsync("checkout", Password.Create(), 4096, default);
        await Eventually.TrueAsync(() => HasPasswordAsync(damaged, "checkout"), "the node to replay a later record");
        Assert.DoesNotContain(
            "fatal fault",
            await File.ReadAllTextAsync(brokers.Nodes[2].LogFile),
            StringComparison.Ordinal
        );
    }

    /// <summary>Starts three nodes, each of which loses the password of <c>checkout</c> at its next start.</summary>
    private static async Task<KafkaBrokers> StartWithRemovedPasswordAsync(Password password)
    {
        var skipReason = TestDependencies.Current.KafkaVersionSkipReason(Version);
        Skip.If(skipReason is not null, skipReason);
        var brokers = await KafkaBrokers.StartAsync(3, default, TestDependencies.Current.Kafka(Version));
        using var admin = AdminOf(brokers.Nodes[0]);
        // Kafka replays the users in the order of their hashes, and this removal comes first.
        await admin.SetPasswordAsync("checkout", password, 4096, default);
        await admin.SetPasswordAsync("checkout_alt", password, 4096, default);
        await admin.RemovePasswordAsync("checkout_alt", default);
        return brokers;
    }

    /// <summary>The first start loses the passwords, and the second passes that loss on to the controller.</summary>
    private static async Task RestartFromOwnSnapshotAsync(KafkaBroker node)
    {
        await node.StopAsync(default);
        var snapshots = CountSnapshots();
        await File.AppendAllTextAsync(node.SettingsFile, "\nmetadata.log.max.snapshot.interval.ms=2000\n");
        await node.StartAsync(default);
        await Eventually.TrueAsync(() => Task.FromResult(CountSnapshots() > snapshots), "a metadata snapshot");
        await node.StopAsync(default);
        await node.StartAsync(default);

        int CountSnapshots() => Directory.GetFiles(node.DataFolder, "*.checkpoint", SearchOption.AllDirectories).Length;
    }

    /// <summary>Freezes a node until it does not lead the quorum. A restart would make it lose its passwords.</summary>
    private static async Task MoveLeadershipAsync(KafkaBroker from, KafkaBroker observer)
    {
        var stateFile = Directory.GetFiles(observer.DataFolder, "quorum-state", SearchOption.AllDirectories).Single();
        from.Freeze();
        try
        {
            await Eventually.TrueAsync(HasOtherLeaderAsync, "another controller to lead");
        }
        finally
        {
            from.Thaw();
        }

        async Task<bool> HasOtherLeaderAsync()
        {
            var leader = JsonElement.Parse(await File.ReadAllTextAsync(stateFile)).GetProperty("leaderId").GetInt32();
            return leader >= 0 && leader != from.NodeId;
        }
    }

    private static KafkaAdmin AdminOf(KafkaBroker broker) => new(broker.BootstrapServers, TimeSpan.FromSeconds(15));

    private static async Task<bool> HasPasswordAsync(KafkaAdmin admin, string? name) =>
        (await admin.DescribeUsersAsync(name, default)).GetValueOrDefault("checkout")?.Iterations is not null;
}
