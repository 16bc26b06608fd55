namespace GitOpsKafka.Core.Manifests.Yaml;

/// <summary>Counts the values that aliases add to one file. Not thread-safe.</summary>
internal sealed class AliasBudget(int limit)
{
    /// <summary>The number of characters in keys and strings that count as one additional value.</summary>
    private const int CharactersPerValue = 32;

    public long Used { get; private set; }

    public bool IsExceeded => Used > limit;

    public void Charge(ManifestNode expanded) =>
        Used += expanded.NodeCount + (expanded.CharacterCount / CharactersPerValue);
}
