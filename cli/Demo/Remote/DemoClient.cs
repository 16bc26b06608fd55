using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Cli.Demo.Remote;

/// <summary>
/// Connects a command that uses the demo's kubeconfig to the simulated servers. The real clients would connect to the
/// addresses in the manifests, which may be those of a production cluster. Thread-safe.
/// </summary>
internal sealed class DemoClient(KubernetesHttpApi api) : IKafkaAdminProvider, IConnectApiProvider
{
    /// <summary>The <c>tls-server-name</c> of the demo's kubeconfig, which identifies it without a request.</summary>
    public const string ServerName = "demo.gitopskafka.invalid";

    public const string EventTopicPath = "demo/event-topic";

    /// <returns>Null if the client is not connected to a demo.</returns>
    public static DemoClient? Find(IKubernetesApi kubernetes) =>
        kubernetes is KubernetesHttpApi { TlsServerName: ServerName } http ? new DemoClient(http) : null;

    /// <param name="reason">Completes the sentence "the kubeconfig selects the demo, which".</param>
    /// <exception cref="CommandException">The client is connected to a demo.</exception>
    public static void RequireRealCluster(IKubernetesApi kubernetes, string reason)
    {
        if (Find(kubernetes) is not null)
            throw new CommandException($"the kubeconfig selects the demo, which {reason}; select a real cluster");
    }

    IKafkaAdmin IKafkaAdminProvider.For(ResourceKey cluster) => ServerProxy.For<IKafkaAdmin>(this, cluster);

    IConnectApi IConnectApiProvider.For(ResourceKey connect) => ServerProxy.For<IConnectApi>(this, connect);

    public ISchemaRegistry ForRegistry(ResourceKey registry) => ServerProxy.For<ISchemaRegistry>(this, registry);

    /// <summary>Returns the event topic, with the password of its broker.</summary>
    /// <exception cref="KubernetesApiException">The demo is not running.</exception>
    public async Task<EventTopicTarget> FindEventTopicAsync(CancellationToken cancellationToken)
    {
        var json = JsonElement.Parse(await api.PostAsync(ResourceType.Events, EventTopicPath, [], cancellationToken));
        return new EventTopicTarget(
            json.GetProperty("bootstrapServers").GetString()!,
            json.GetProperty("topic").GetString()!,
            json.GetProperty("properties").Deserialize<Dictionary<string, string>>()!
        );
    }

    /// <exception cref="ServerApiException">The simulated server or the demo reported a failure.</exception>
    public async Task<T?> SendAsync<T>(ServerCall call, CancellationToken cancellationToken)
    {
        try
        {
            var body = JsonSerializer.SerializeToUtf8Bytes(call, ServerCallJson.Options);
            var type = ResourceKinds.Get(ResourceKey.Parse(call.Server).Kind).Type;
            var response = JsonElement.Parse(await api.PostAsync(type, ServerCall.Path, body, cancellationToken));
            if (response.TryGetProperty("failure", out var failure))
                throw failure.Deserialize<ServerApiException>(ServerCallJson.Options)!;
            return response.GetProperty("result").Deserialize<T>(ServerCallJson.Options);
        }
        catch (KubernetesApiException error)
        {
            throw new ServerApiException(isRejection: false, $"the request to the demo failed: {error.Message}", error);
        }
    }
}
