using GitOpsKafka.Clients.Kafka.Calls;
using GitOpsKafka.Clients.Kafka.Protocol.Users;

namespace GitOpsKafka.Clients.Kafka.Admin;

/// <summary>
/// Finds the SCRAM credentials that only some brokers have. A KRaft broker that replays the removal of a credential
/// while it has no other one also drops all credentials that it replays in the same batch, typically at its start.
/// It rejects those users until their passwords are set again. A controller loses them too if it restarts from a
/// snapshot that it wrote in that state. Source: <c>ScramDelta.apply</c> in Kafka 4.3.1.
/// </summary>
internal static class LostPasswords
{
    private const int ProbedUsers = 100;

    /// <summary>
    /// Returns the users without the passwords that a responding broker lacks. Such a broker has lost nearly all of
    /// them, so each broker is first asked for only a sample.
    /// </summary>
    /// <param name="turn">Counts the calls, so that each call asks for other users.</param>
    public static async Task<ImmutableSortedDictionary<string, UserView>> RemoveFromAsync(
        ImmutableSortedDictionary<string, UserView> users,
        KafkaMetadata metadata,
        uint turn,
        CancellationToken cancellationToken
    )
    {
        var names = users.Where(user => user.Value.Iterations is not null).Select(user => user.Key).ToList();
        if (names.Count == 0)
            return users;
        var brokers = (await metadata.ReadAsync([], cancellationToken)).Cluster.Brokers;
        var samples = names.Chunk(ProbedUsers).ToList();
        var sample = samples[(int)(turn % samples.Count)];
        var probe = PasswordsMessage.Create(sample);
        var probed = await metadata.RequestEachAsync(brokers, probe, cancellationToken);
        var listings = await metadata.RequestEachAsync(
            brokers.RemoveAll(broker =>
                PasswordsIn(probed[broker.Id]) is not { } found || found.Count == sample.Length
            ),
            PasswordsMessage.Create(users: null),
            cancellationToken
        );
        var lost = names.Where(name =>
            listings.Values.Any(listing => PasswordsIn(listing)?.ContainsKey(name) == false)
        );
        return users.SetItems(lost.Select(name => KeyValuePair.Create(name, users[name] with { Iterations = null })));
    }

    private static ImmutableDictionary<string, int>? PasswordsIn(Observed<ImmutableDictionary<string, int>> response) =>
        (response as Observed<ImmutableDictionary<string, int>>.Known)?.Value;
}
