namespace GitOpsKafka.Cli.Desired;

/// <summary>
/// Builds a revision from manifest files, and validates it with the same rules as the reconciler. Pure.
/// </summary>
internal static class DesiredRevision
{
    /// <param name="maxProblems">
    /// How many errors, and how many warnings, are listed before the rest is only counted.
    /// </param>
    /// <param name="live">
    /// The live resources, whose existing violations only warn; null to report all as errors.
    /// </param>
    public static Revision Of(
        ManifestInput input,
        Commit commit,
        int maxProblems = CliLimits.MaxProblems,
        ObservedState? live = null
    )
    {
        live ??= input.Existing;
        var validate = live is null ? null : LiveRatchet.For(commit, live);
        var revision = RevisionReader.Read(
            commit,
            input.Files,
            validate,
            maxErrors: maxProblems,
            isComplete: input.IsWhole
        );
        return revision with
        {
            Resources = input.Problems.IsEmpty ? revision.Resources : revision.Resources.Clear(),
            Errors = ManifestErrors.Merge(revision.Errors, input.Problems),
            Warnings = ManifestErrors.Merge(revision.Warnings, input.Warnings),
        };
    }

    /// <summary>
    /// Returns the state in which a source has applied these files. Of two equal keys, the first counts.
    /// </summary>
    public static ObservedState AsApplied(IEnumerable<ManifestFile> files)
    {
        var byType = files
            .SelectMany(file => file.Resources)
            .DistinctBy(desired => desired.Key)
            .ToLookup(desired => desired.Manifest.Key.Type, desired => WithSource(desired.Manifest));
        return new ObservedState(
            ResourceKinds.All.ToImmutableDictionary(
                kind => kind.Type,
                kind => byType[kind.Type].ToImmutableDictionary(live => live.Key)
            )
        );

        static KubeObject WithSource(KubeObject manifest)
        {
            var json = manifest.ToNode();
            (json["metadata"]!["labels"] ??= new JsonObject())[MetadataKeys.Source] = "base";
            return KubeObject.Of(manifest.Key.Type, json);
        }
    }
}
