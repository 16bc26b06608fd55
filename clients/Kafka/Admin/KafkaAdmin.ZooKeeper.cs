using System.Net.Sockets;
using GitOpsKafka.Clients.Kafka.ZooKeeper;

namespace GitOpsKafka.Clients.Kafka.Admin;

// Reads and resets the state of a migration in ZooKeeper. Source: ZkData.scala in Apache Kafka 3.9.
public sealed partial class KafkaAdmin
{
    public Task<ZooKeeperView> DescribeZooKeeperAsync(ZooKeeperAddress address, CancellationToken cancellationToken) =>
        UseZooKeeperAsync(
            address,
            (session, token) => ReadMigrationAsync(session, address.Chroot, token),
            cancellationToken
        );

    public Task ReleaseZooKeeperAsync(ZooKeeperAddress address, CancellationToken cancellationToken) =>
        UseZooKeeperAsync(
            address,
            async (session, token) =>
            {
                var view = await ReadMigrationAsync(session, address.Chroot, token);
                if (view.HasKRaftController)
                    await HandOverAsync(session, address.Chroot, token);
                await session.DeleteAsync($"{address.Chroot}/migration", token);
                return view;
            },
            cancellationToken
        );

    /// <summary>
    /// Lets the brokers elect a controller. KRaft writes its own epoch into the state of each partition, and a
    /// controller with a lower epoch elects no leader for it, so the epoch is raised first (KAFKA-20488).
    /// </summary>
    private static async Task HandOverAsync(
        ZooKeeperSession session,
        string chroot,
        CancellationToken cancellationToken
    )
    {
        // The write would fence a broker that has become the controller. An election changes this version, so it is
        // read before the controller.
        var path = $"{chroot}/controller_epoch";
        var (text, version) = await session.ReadVersionedAsync(path, cancellationToken)
            ?? throw new IOException($"the node {path} does not exist");
        var controller = await session.ReadAsync($"{chroot}/controller", cancellationToken);
        var kraftEpoch = KRaftEpochOf(controller is null ? null : JsonNode.Parse(controller));
        if (kraftEpoch < 0)
            return;
        var epoch = Math.Max(int.Parse(text, CultureInfo.InvariantCulture), kraftEpoch) + 1;
        await session.WriteAsync(path, epoch.ToString(CultureInfo.InvariantCulture), version, cancellationToken);
        await session.DeleteAsync($"{chroot}/controller", cancellationToken);
    }

    /// <returns>-1 unless a KRaft controller has written the node.</returns>
    private static int KRaftEpochOf(JsonNode? controller) => controller?["kraftControllerEpoch"]?.GetValue<int>() ?? -1;

    private static async Task<ZooKeeperView> ReadMigrationAsync(
        ZooKeeperSession session,
        string chroot,
        CancellationToken cancellationToken
    )
    {
        await session.SyncAsync("/", cancellationToken);
        var cluster = await ReadJsonAsync("cluster/id");
        var controller = await ReadJsonAsync("controller");
        var migration = await ReadJsonAsync("migration");
        var brokers = await session.ListAsync($"{chroot}/brokers/ids", cancellationToken);
        var offset = migration?["kraft_metadata_offset"]?.GetValue<long>();
        return new ZooKeeperView(
            cluster?["id"]?.GetValue<string>(),
            [.. brokers.Select(id => int.Parse(id, CultureInfo.InvariantCulture)).Order()]
        )
        {
            HasMigrationState = migration is not null,
            MigratedOffset = offset > 0 ? offset : null,
            HasKRaftController = KRaftEpochOf(controller) >= 0,
        };

        async Task<JsonNode?> ReadJsonAsync(string path) =>
            await session.ReadAsync($"{chroot}/{path}", cancellationToken) is { } json ? JsonNode.Parse(json) : null;
    }

    /// <summary>Tries the servers in order. A server that is not part of the quorum closes the connection.</summary>
    private async Task<ZooKeeperView> UseZooKeeperAsync(
        ZooKeeperAddress address,
        Func<ZooKeeperSession, CancellationToken, Task<ZooKeeperView>> run,
        CancellationToken cancellationToken
    )
    {
        var failure = new ServerApiException(isRejection: false, "the cluster has no ZooKeeper servers");
        foreach (var server in address.Servers)
        {
            using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
            deadline.CancelAfter(_shortTimeout);
            try
            {
                using var session = await ZooKeeperSession.OpenAsync(server, _forwarder, deadline.Token);
                var view = await run(session, deadline.Token);
                await session.CloseAsync(deadline.Token);
                return view;
            }
            catch (Exception exception)
                when (exception is IOException or SocketException or JsonException or FormatException
                    || (exception is OperationCanceledException && !cancellationToken.IsCancellationRequested)
                )
            {
                var reason =
                    exception is OperationCanceledException
                        ? $"no response within {_shortTimeout.TotalSeconds:0} s"
                        : exception.Message;
                failure = new ServerApiException(
                    isRejection: false,
                    $"ZooKeeper at {server.Host}: {reason}",
                    exception
                );
            }
        }

        throw failure;
    }
}
