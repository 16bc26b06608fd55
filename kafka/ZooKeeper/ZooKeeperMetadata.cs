using System.Globalization;
using System.Net.Sockets;
using System.Text.Json;
using System.Text.Json.Nodes;
using GitOpsKafka.Network;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Kafka.ZooKeeper;

/// <summary>
/// Reads and resets the state of a migration in ZooKeeper. Thread-safe. Source: ZkData.scala in Apache Kafka 3.9.
/// </summary>
/// <param name="timeout">The timeout for one server.</param>
internal sealed class ZooKeeperMetadata(TimeSpan timeout, IPortForwarder? forwarder)
{
    public Task<ZooKeeperView> DescribeAsync(ZooKeeperAddress address, CancellationToken cancellationToken) =>
        RunAsync(address, (session, token) => ReadAsync(session, address.Chroot, token), cancellationToken);

    public Task ReleaseAsync(ZooKeeperAddress address, CancellationToken cancellationToken) =>
        RunAsync(
            address,
            async (session, token) =>
            {
                var view = await ReadAsync(session, address.Chroot, token);
                if (view.HasKRaftController)
                    await session.DeleteAsync($"{address.Chroot}/controller", token);
                await session.DeleteAsync($"{address.Chroot}/migration", token);
                return view;
            },
            cancellationToken
        );

    private static async Task<ZooKeeperView> ReadAsync(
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
            HasKRaftController = controller?["kraftControllerEpoch"]?.GetValue<int>() >= 0,
        };

        async Task<JsonNode?> ReadJsonAsync(string path) =>
            await session.ReadAsync($"{chroot}/{path}", cancellationToken) is { } json ? JsonNode.Parse(json) : null;
    }

    /// <summary>Tries the servers in order. A server that is not part of the quorum closes the connection.</summary>
    private async Task<ZooKeeperView> RunAsync(
        ZooKeeperAddress address,
        Func<ZooKeeperSession, CancellationToken, Task<ZooKeeperView>> run,
        CancellationToken cancellationToken
    )
    {
        var failure = new ServerApiException(isRejection: false, "the cluster has no ZooKeeper servers");
        foreach (var server in address.Servers)
        {
            using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
            deadline.CancelAfter(timeout);
            try
            {
                using var session = await ZooKeeperSession.OpenAsync(server, forwarder, deadline.Token);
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
                        ? $"no response within {timeout.TotalSeconds:0} s"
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
