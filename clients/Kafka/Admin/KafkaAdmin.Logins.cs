using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Calls;
using GitOpsKafka.Clients.Kafka.Connections;
using GitOpsKafka.Clients.Kafka.Protocol;
using GitOpsKafka.Clients.Kafka.Protocol.Users;

namespace GitOpsKafka.Clients.Kafka.Admin;

// Checks a password by logging in on a new connection.
public sealed partial class KafkaAdmin
{
    private const int MaxLoginAddresses = 3;

    public async Task<Observed<LoginResult>> ProbeLoginAsync(
        ResolvedConnection listener,
        SaslSettings.UserPassword login,
        CancellationToken cancellationToken
    )
    {
        var brokers = await ListBrokersAsync(cancellationToken);
        var reports = await _metadata.RequestEachAsync(
            brokers,
            PasswordsMessage.Create([login.User]),
            cancellationToken
        );
        var counts = new Dictionary<int, int>();
        var silence = brokers.IsEmpty ? "no broker is live" : null;
        foreach (var (id, report) in reports)
        {
            if (report is not Observed<ImmutableDictionary<string, int>>.Known known)
                silence = $"broker {id} does not report its passwords";
            else if (known.Value.TryGetValue(login.User, out var count))
                counts[id] = count;
        }

        if (counts.Count == 0 && silence is not null)
            return new Observed<LoginResult>.Unknown(silence);
        if (counts.Count == 0)
            return new Observed<LoginResult>.Known(LoginResult.NoPassword);
        if (counts.Values.Min() != counts.Values.Max())
            return new Observed<LoginResult>.Unknown("a broker has not applied the last change of the password");

        var security = new ClientSecurity(listener with { Sasl = login }, TimeProvider.System)
        {
            ProbesListeners = false,
        };
        var calls = new BrokerCalls(security, _shortTimeout, _forwarder);
        var bootstrap = KafkaMetadata.ParseServers(listener.BootstrapServers);
        var result = await LogInAsync(calls, bootstrap, cancellationToken);
        if (result is not Observed<LoginResult>.Known { Value: LoginResult.Rejected } || counts.Count == brokers.Length)
            return result;

        // The bootstrap address may have led to a broker that has lost the password.
        var holders = brokers
            .Where(broker => counts.ContainsKey(broker.Id))
            .Select(broker => _sharesListenerWithUsers ? broker : broker with { Port = bootstrap[0].Port });
        return await LogInAsync(calls, holders, cancellationToken);
    }

    private static async Task<Observed<LoginResult>> LogInAsync(
        BrokerCalls calls,
        IEnumerable<BrokerView> addresses,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var request = ApiVersionsMessage.Request;
            await calls.RequestAnyAsync([.. addresses.Take(MaxLoginAddresses)], request, cancellationToken);
            return new Observed<LoginResult>.Known(LoginResult.Accepted);
        }
        catch (ServerApiException failure) when (failure.Code == (int)ErrorCode.SaslAuthenticationFailed)
        {
            return new Observed<LoginResult>.Known(LoginResult.Rejected);
        }
        catch (ServerApiException failure)
        {
            return new Observed<LoginResult>.Unknown(failure.Message);
        }
    }
}
