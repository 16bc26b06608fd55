using System.Reflection;
using GitOpsKafka.Core.Kinds.Schemas;

namespace GitOpsKafka.Cli.Demo.Remote;

/// <summary>
/// Implements a port by sending each call to the demo. The runtime derives a class from this one. Thread-safe.
/// </summary>
internal class ServerProxy : DispatchProxy
{
    private DemoClient _client = null!;
    private string _port = "";
    private string _server = "";

    public static TPort For<TPort>(DemoClient client, ResourceKey server)
        where TPort : class
    {
        var port = Create<TPort, ServerProxy>();
        var proxy = (ServerProxy)(object)port;
        proxy._client = client;
        proxy._port = typeof(TPort).Name;
        proxy._server = server.ToString();
        return port;
    }

    protected override object? Invoke(MethodInfo? targetMethod, object?[]? args)
    {
        // The only property is ISchemaRegistry.Queries.
        if (targetMethod is not { IsSpecialName: false } || args is null)
            return For<IRegistryQueries>(_client, ResourceKey.Parse(_server));
        var arguments = args[..^1]
            .Zip(targetMethod.GetParameters(), (value, parameter) =>
                JsonSerializer.SerializeToElement(value, parameter.ParameterType, ServerCallJson.Options)
            );
        var call = new ServerCall(_port, _server, targetMethod.Name, [.. arguments]);
        return typeof(DemoClient)
            .GetMethod(nameof(DemoClient.SendAsync))!
            .MakeGenericMethod(targetMethod.ReturnType.GenericTypeArguments is [var result] ? result : typeof(object))
            .Invoke(_client, [call, args[^1]]);
    }
}
