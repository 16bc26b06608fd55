namespace GitOpsKafka.Core.Servers;

/// <summary>Explains that an external cluster keeps a value that is removed from a manifest. Pure.</summary>
internal static class KeptSettings
{
    /// <param name="field">The field of the spec whose entries are managed only while they are declared.</param>
    public static Change AddTo(Change change, ObservedState observed, string field)
    {
        if (
            change is not { Operation: ChangeOperation.Update, Desired.Manifest: var manifest }
            || !ServerPolicy.ForKindOf(ResourceKinds.ParentOf(manifest)).KeepsUndeclared
            || ManifestRisks.FindPreviousVersion(change, observed)?.At("spec", field)
                is not { ValueKind: JsonValueKind.Object } previous
        )
            return change;

        var removed = previous
            .EnumerateObject()
            .Select(entry => entry.Name)
            .Where(name => manifest.At("spec", field, name) is null)
            .Order(StringComparer.Ordinal)
            .ToList();
        return removed.Count == 0
            ? change
            : change with
            {
                Effects = change.Effects.Add(new ExternalEffect.KeepSettings(string.Join(", ", removed))),
            };
    }
}
