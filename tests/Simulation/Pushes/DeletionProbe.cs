using System.Diagnostics.CodeAnalysis;
using System.Reflection;

namespace GitOpsKafka.Tests.Simulation.Pushes;

/// <summary>
/// Runs a check immediately before and after each call that deletes or removes something in a simulated Kafka, registry
/// or Connect. These servers complete a call before it returns.
/// </summary>
[SuppressMessage("Performance", "CA1852", Justification = "DispatchProxy derives a class from it.")]
[SuppressMessage("Design", "MA0053", Justification = "DispatchProxy derives a class from it.")]
internal class DeletionProbe : DispatchProxy
{
    private object _inner = null!;
    private Action _check = null!;

    /// <summary>Wraps a port, and the clients that it provides.</summary>
    public static T Wrap<T>(T inner, Action check)
        where T : class
    {
        var proxy = Create<T, DeletionProbe>();
        var probe = (DeletionProbe)(object)proxy;
        probe._inner = inner;
        probe._check = check;
        return proxy;
    }

    protected override object? Invoke(MethodInfo? targetMethod, object?[]? args)
    {
        var isDestructive =
            targetMethod!.Name.StartsWith("Delete", StringComparison.Ordinal)
            || targetMethod.Name.StartsWith("Remove", StringComparison.Ordinal);
        if (isDestructive)
            _check();
        var result = targetMethod.Invoke(_inner, BindingFlags.DoNotWrapExceptions, null, args, null);
        if (isDestructive)
            _check();
        return result switch
        {
            IKafkaAdmin admin => Wrap(admin, _check),
            ISchemaRegistry registry => Wrap(registry, _check),
            IConnectApi connect => Wrap(connect, _check),
            _ => result,
        };
    }
}
