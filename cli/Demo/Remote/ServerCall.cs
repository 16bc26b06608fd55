using System.Reflection;
using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Cli.Simulation.Kafka.Registries;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Core.Kinds.Schemas;

namespace GitOpsKafka.Cli.Demo.Remote;

/// <summary>
/// One call of a command to a simulated Kafka cluster, registry or Connect cluster. Those servers have no wire
/// protocol, so the demo's API server performs the call. The format is private to one version of the CLI.
/// </summary>
/// <param name="Port">The name of the interface.</param>
/// <param name="Server">The key of the server's resource.</param>
/// <param name="Arguments">The arguments, without the cancellation token at their end.</param>
internal sealed record ServerCall(string Port, string Server, string Method, JsonElement[] Arguments)
{
    public const string Path = "demo/calls";

    /// <returns>An object with a <c>result</c> or a <c>failure</c>.</returns>
    public async Task<JsonObject> InvokeAsync(
        SimulatedKafka kafka,
        IConnectApiProvider connects,
        CancellationToken cancellationToken
    )
    {
        var key = ResourceKey.Parse(Server);
        try
        {
            var result = Port switch
            {
                nameof(IKafkaAdmin) => await CallAsync(kafka.For(key), cancellationToken),
                nameof(ISchemaRegistry) => await CallAsync(kafka.ForRegistry(key), cancellationToken),
                nameof(IRegistryQueries) => await CallAsync<IRegistryQueries>(
                    new SimulatedRegistryQueries(() => Task.FromResult(kafka.RegistryOf(key))),
                    cancellationToken
                ),
                nameof(IConnectApi) => await CallAsync(connects.For(key), cancellationToken),
                _ => throw Unknown(),
            };
            return new JsonObject { ["result"] = result };
        }
        catch (ServerApiException failure)
        {
            return new JsonObject { ["failure"] = JsonSerializer.SerializeToNode(failure, ServerCallJson.Options) };
        }
    }

    private async Task<JsonNode?> CallAsync<TPort>(TPort server, CancellationToken cancellationToken)
    {
        var method = typeof(TPort)
            .GetInterfaces()
            .Prepend(typeof(TPort))
            .SelectMany(type => type.GetMethods())
            .FirstOrDefault(candidate => candidate.Name == Method && !candidate.IsGenericMethod);
        if (method is null || method.GetParameters().Length != Arguments.Length + 1)
            throw Unknown();
        var values = Arguments.Zip(method.GetParameters(), (value, parameter) =>
            value.Deserialize(parameter.ParameterType, ServerCallJson.Options)
        );
        object?[] arguments = [.. values, cancellationToken];
        var task = (Task)method.Invoke(server, BindingFlags.DoNotWrapExceptions, null, arguments, null)!;
        await task;
        return method.ReturnType.GetProperty("Result") is { } result
            ? JsonSerializer.SerializeToNode(result.GetValue(task), result.PropertyType, ServerCallJson.Options)
            : null;
    }

    private KubernetesApiException Unknown() =>
        ApiErrors.BadRequest($"the demo does not support {Port}.{Method}; use the CLI version that runs the demo");
}
