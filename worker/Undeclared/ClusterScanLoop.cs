using GitOpsKafka.Clients.Observers.Topics;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Undeclared;

namespace GitOpsKafka.Worker.Undeclared;

/// <summary>Reports the undeclared changes of topics, ACLs, passwords and quotas on external clusters.</summary>
internal sealed class ClusterScanLoop(
    UndeclaredChangeScanner scanner,
    IKafkaAdminProvider kafka,
    IOptions<WorkerOptions> options,
    TimeProvider time
) : ScanLoop(ResourceKinds.ExternalClusters, scanner, options, time)
{
    protected override InventoryReader Reader =>
        (server, inventory, known, token) => ReadAsync(kafka.For(server), inventory, known, token);

    /// <summary>A part that Kafka denies stays unknown. The condition UsersReadable reports that.</summary>
    internal static async Task ReadAsync(
        IKafkaAdmin admin,
        Inventory inventory,
        IEnumerable<string> known,
        CancellationToken cancellationToken
    )
    {
        inventory.AddTopics(await ListTopicsAsync(admin, known, cancellationToken));
        var users = await admin.ListUsersAsync(null, cancellationToken);
        inventory.AddUsers(users);
        if (users.QuotasFailure is null)
            inventory.AddQuotas(await admin.DescribeQuotasAsync(cancellationToken));
    }

    private static async Task<TopicListing> ListTopicsAsync(
        IKafkaAdmin admin,
        IEnumerable<string> known,
        CancellationToken cancellationToken
    ) => await UnlistedTopics.AddAsync(admin, await admin.ListTopicsAsync(cancellationToken), known, cancellationToken);
}
