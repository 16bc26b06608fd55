using System.Collections.Frozen;

namespace GitOpsKafka.Worker.Runner;

/// <summary>The registered controllers by kind. Thread-safe.</summary>
internal sealed class KindControllers
{
    private readonly FrozenDictionary<string, IKindController> _byKind;

    /// <exception cref="InvalidOperationException">A kind has more than one controller.</exception>
    public KindControllers(IEnumerable<IKindController> controllers)
    {
        var byKind = new Dictionary<string, IKindController>(StringComparer.Ordinal);
        foreach (var controller in controllers)
        {
            if (!byKind.TryAdd(controller.Kind, controller))
                throw new InvalidOperationException(
                    $"kind {controller.Kind} has two controllers, {byKind[controller.Kind].GetType().Name} and "
                        + $"{controller.GetType().Name}; register only one"
                );
        }

        _byKind = byKind.ToFrozenDictionary(StringComparer.Ordinal);
    }

    /// <summary>The controllers, in no particular order.</summary>
    public IEnumerable<IKindController> All => _byKind.Values;

    /// <exception cref="InvalidOperationException">The kind has no controller.</exception>
    public IKindController Get(string kind) =>
        _byKind.GetValueOrDefault(kind)
        ?? throw new InvalidOperationException(
            $"kind {kind} has no controller; implement {nameof(IKindController)} for it, register it in its module, "
                + "and list the module in worker/ControllerModules.cs"
        );

    /// <exception cref="InvalidOperationException">A registered kind has no controller.</exception>
    public void ThrowIfIncomplete()
    {
        foreach (var kind in ResourceKinds.All)
            Get(kind.Type.Kind);
    }
}
