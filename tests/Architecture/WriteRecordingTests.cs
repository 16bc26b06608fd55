using System.Reflection;
using System.Runtime.CompilerServices;
using GitOpsKafka.Worker.Runner;
using GitOpsKafka.Worker.Writes;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Architecture;

/// <summary>
/// Enforces that every write of the Kafka and Connect ports is in the audit log before it is sent. A method is a write
/// unless its verb says otherwise. <see cref="DeletionGateTests"/> enforces that no kind holds an undecorated client.
/// </summary>
public sealed class WriteRecordingTests
{
    private static readonly string[] ReadVerbs = ["Describe", "Find", "Has", "List", "Probe", "Query", "Validate"];
    private static readonly ResourceKey Server = ResourceKey.Of("KafkaCluster", "streaming", "orders");

    private static readonly Dictionary<string, MethodInfo> Methods = typeof(IKafkaAdmin)
        .GetInterfaces()
        .Concat([typeof(IKafkaAdmin), typeof(IConnectApi)])
        .SelectMany(port => port.GetMethods())
        .Where(method => !ReadVerbs.Any(verb => method.Name.StartsWith(verb, StringComparison.Ordinal)))
        .ToDictionary(method => method.Name);

    public static TheoryData<string> Writes => [.. Methods.Keys];

    [Theory]
    [MemberData(nameof(Writes))]
    public async Task Write_outside_a_change_is_recorded_first(string name)
    {
        var (method, calls) = (Methods[name], new List<string>());
        var recorder = new WriteRecorder(
            Spy.Of<IEventPublisher>(calls),
            new WorkerName("worker-0"),
            TimeProvider.System,
            NullLogger<WriteRecorder>.Instance
        );
        object client =
            method.DeclaringType == typeof(IConnectApi)
                ? new RecordedConnects(Spy.Of<IConnectApiProvider>(calls), recorder).For(Server)
                : new RecordedKafka(Spy.Of<IKafkaAdminProvider>(calls), recorder).For(Server);
        var arguments = method.GetParameters().Select(parameter => SampleOf(parameter.ParameterType)).ToArray();

        await Assert.ThrowsAsync<ServerApiException>(() => (Task)method.Invoke(client, arguments)!);

        Assert.Equal([nameof(IEventPublisher.PublishAsync), name], calls.Take(2));
    }

    private static object? SampleOf(Type type) =>
        type switch
        {
            _ when type == typeof(string) => "orders",
            { IsValueType: true } => Activator.CreateInstance(type),
            { GenericTypeArguments: [var element] } => Array.CreateInstance(element, 0),
            { GenericTypeArguments: [_, _] pair } => Activator.CreateInstance(
                typeof(Dictionary<,>).MakeGenericType(pair)
            ),
            _ => RuntimeHelpers.GetUninitializedObject(type),
        };

    /// <summary>Notes each call. It accepts events, and fails every request to a server.</summary>
    public class Spy : DispatchProxy
    {
        private List<string> _calls = [];

        internal static T Of<T>(List<string> calls) => (T)Of(typeof(T), calls);

        protected override object? Invoke(MethodInfo? targetMethod, object?[]? args)
        {
            if (targetMethod!.ReturnType.IsInterface)
                return Of(targetMethod.ReturnType, _calls);
            _calls.Add(targetMethod.Name);
            return targetMethod.DeclaringType == typeof(IEventPublisher)
                ? Task.CompletedTask
                : throw new ServerApiException(isRejection: true, "the request was denied");
        }

        private static object Of(Type port, List<string> calls)
        {
            var spy = Create(port, typeof(Spy));
            ((Spy)spy)._calls = calls;
            return spy;
        }
    }
}
