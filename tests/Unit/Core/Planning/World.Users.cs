namespace GitOpsKafka.Tests.Unit.Core.Planning;

internal sealed partial class World
{
    private readonly Dictionary<ResourceKey, ImmutableSortedDictionary<string, UserView>> _users = [];

    /// <summary>Returns a KafkaUser of the cluster <c>orders</c>.</summary>
    /// <param name="spec">Additional spec fields, as a JSON fragment.</param>
    public static DesiredResource User(
        string spec = """ "authentication":{"type":"scram-sha-512"} """,
        string annotations = "{}",
        string name = "checkout"
    ) =>
        Desired(
            $$"""
            {"apiVersion":"gitopskafka.io/v1alpha1","kind":"KafkaUser","metadata":{"name":"{{name}}","namespace":"streaming","annotations":{{annotations}} },
             "spec":{"clusterRef":{"name":"orders"}, {{spec}} } }
            """
        );

    public World HasUser(string name, UserView view)
    {
        _users[OrdersCluster] = _users
            .GetValueOrDefault(
                OrdersCluster,
                ImmutableSortedDictionary.Create<string, UserView>(StringComparer.Ordinal)
            )
            .SetItem(name, view);
        return this;
    }

    public World HasNoUsers()
    {
        _users[OrdersCluster] = ImmutableSortedDictionary.Create<string, UserView>(StringComparer.Ordinal);
        return this;
    }
}
