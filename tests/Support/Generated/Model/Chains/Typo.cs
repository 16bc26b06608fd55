namespace GitOpsKafka.Tests.Support.Generated.Model.Chains;

/// <summary>A broken file that replaces a manifest, and makes the whole commit invalid. Immutable.</summary>
internal sealed record Typo(Manifest Replaced, string File, string Content)
{
    public ImmutableSortedDictionary<string, string> ApplyTo(WorkTree tree) =>
        tree.Without(Replaced).ToFiles().SetItem(File, Content);
}
