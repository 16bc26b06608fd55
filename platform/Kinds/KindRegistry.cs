using System.Collections.Frozen;
using System.Collections.Immutable;

namespace GitOpsKafka.Platform.Kinds;

/// <summary>
/// A list of kinds that accepts additions until it is first read. Rules, schemas and watches are derived from the list
/// once, so they would not include a kind that is added later. Thread-safe.
/// </summary>
internal sealed class KindRegistry(IEnumerable<KindDefinition> builtIn)
{
    private readonly Lock _lock = new();
    private readonly List<KindDefinition> _kinds = [.. builtIn];
    private volatile FrozenKinds? _frozen;

    /// <summary>The kinds in apply order.</summary>
    public ImmutableArray<KindDefinition> All => (_frozen ?? Freeze()).Kinds;

    /// <summary>Returns the position of a kind in <see cref="All"/>, or -1 if the kind is unknown.</summary>
    public int IndexOf(string kind) => (_frozen ?? Freeze()).Indexes.GetValueOrDefault(kind, -1);

    /// <summary>Adds a kind at the end of the apply order.</summary>
    /// <exception cref="InvalidOperationException">The list has already been read.</exception>
    /// <exception cref="ArgumentException">A name is taken, or the kind references an unknown kind.</exception>
    public void Add(KindDefinition kind)
    {
        lock (_lock)
        {
            if (_frozen is not null)
            {
                throw new InvalidOperationException(
                    $"Kind {kind.Name} cannot be registered, because the kinds are in use. Register it at startup."
                );
            }

            if (_kinds.Find(other => NamesOf(other).Intersect(NamesOf(kind)).Any()) is { } existing)
                throw new ArgumentException($"Kind {kind.Name} uses a name of kind {existing.Name}.", nameof(kind));
            foreach (var referenced in kind.References.SelectMany(reference => reference.Kinds))
            {
                if (!_kinds.Exists(other => other.Name == referenced))
                {
                    throw new ArgumentException(
                        $"Kind {kind.Name} references kind {referenced}, which must be registered first.",
                        nameof(kind)
                    );
                }
            }

            _kinds.Add(kind);
        }
    }

    private static string[] NamesOf(KindDefinition kind) => [kind.Singular, kind.Type.Plural, .. kind.ShortNames];

    private FrozenKinds Freeze()
    {
        lock (_lock)
        {
            return _frozen ??= new FrozenKinds(
                [.. _kinds],
                _kinds.Index().ToFrozenDictionary(entry => entry.Item.Name, entry => entry.Index)
            );
        }
    }

    private sealed record FrozenKinds(ImmutableArray<KindDefinition> Kinds, FrozenDictionary<string, int> Indexes);
}
