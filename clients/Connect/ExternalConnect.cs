using GitOpsKafka.Clients.Http;

namespace GitOpsKafka.Clients.Connect;

/// <summary>Creates clients for Connect clusters that GitOpsKafka does not run.</summary>
public static class ExternalConnect
{
    /// <summary>Creates a client without Kubernetes. The caller owns <paramref name="http"/>.</summary>
    /// <param name="timeout">The timeout of a read.</param>
    public static IConnectApi Create(ExternalHttpClient http, TimeSpan timeout) =>
        Create(http.SendAsync, http.Connection.ToString(), timeout, new ReferenceHistory());

    /// <summary>Creates a client for a live ExternalKafkaConnect.</summary>
    internal static IConnectApi Create(
        ExternalServiceClients clients,
        ResourceKey connect,
        TimeSpan timeout,
        ReferenceHistory history
    ) => Create(clients.CreateSender(connect, IsWrite), connect.ToString(), timeout, history);

    private static ConnectHttpApi Create(HttpSender send, string name, TimeSpan timeout, ReferenceHistory history) =>
        new(ExternalRequests.CreateClient(send, Timeout.InfiniteTimeSpan), ExternalRequests.BaseAddress, name, timeout)
        {
            TimeoutReason = ServiceReasons.ServerUnreachable,
            History = history,
        };

    /// <summary>The validation of a configuration is a <c>PUT</c> request, but Connect stores nothing.</summary>
    private static bool IsWrite(HttpRequestMessage request) =>
        request.Method != HttpMethod.Get
        && request.RequestUri!.Segments is not ["/", "connector-plugins/", _, "config/", "validate"];
}
