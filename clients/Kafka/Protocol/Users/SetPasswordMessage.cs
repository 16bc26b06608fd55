using Confluent.Kafka;

namespace GitOpsKafka.Clients.Kafka.Protocol.Users;

/// <summary>
/// AlterUserScramCredentials, version 0, which the controller serves. Pure. Source: KIP-554 and
/// https://kafka.apache.org/protocol#The_Messages_AlterUserScramCredentials.
/// </summary>
internal static class SetPasswordMessage
{
    /// <summary>Creates a request whose result for a change is false if the user had no password to remove.</summary>
    /// <param name="changes">At most one change per user.</param>
    public static BrokerRequest<IReadOnlyList<CallResult<bool>>> Create(IReadOnlyList<PasswordChange> changes) =>
        new(
            WriteBatch.Describe(changes, "alter passwords"),
            new ApiRange(ApiKey.AlterUserScramCredentials, 0, 0),
            request => Write(request, changes),
            (ref response) => Read(changes, ref response)
        );

    private static void Write(RequestWriter request, IReadOnlyList<PasswordChange> changes)
    {
        var removals = changes.Where(change => change.IsRemoval).ToList();
        request.ArrayOf(removals, removal => request.Text(removal.Name).Byte(removal.Mechanism));
        request.ArrayOf(changes.Where(change => !change.IsRemoval).ToList(), change =>
        {
            request.Text(change.Name).Byte(change.Mechanism).Int32(change.Iterations);
            request.Bytes(change.Salt.Span).Bytes(change.SaltedPassword.Span);
        });
    }

    /// <summary>Matches the results by name, because Kafka returns them in any order.</summary>
    private static List<CallResult<bool>> Read(IReadOnlyList<PasswordChange> changes, ref ResponseReader response)
    {
        var errors = response.ReadMap((ref item) => (item.ReadString() ?? "", item.ReadItemError()));
        return
        [
            .. changes.Select(change =>
                CallResult.Of(change, errors.GetValueOrDefault(change.Name), notFound: ErrorCode.ResourceNotFound)
            ),
        ];
    }
}
