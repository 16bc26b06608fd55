using GitOpsKafka.Reconciler.Git;

namespace GitOpsKafka.Reconciler.Sources;

/// <summary>
/// Rejects resources in namespaces that a GitSource may not manage. See <see cref="OtherSources.IsInScope"/>. Pure.
/// </summary>
internal static class SourceScope
{
    /// <param name="reconcilerNamespace">The namespace of the reconciler's own source.</param>
    /// <param name="watched">The namespaces that the reconciler watches; empty if it watches all.</param>
    /// <returns>The revision, with an error for each resource in a forbidden namespace.</returns>
    public static Revision Check(Revision revision, string reconcilerNamespace, params string[] watched)
    {
        var source = revision.Commit.Source;
        if (watched.Length == 0 && source.Namespace == reconcilerNamespace)
            return revision;
        var errors = new List<ManifestError>();
        foreach (var desired in revision.Resources.Values)
        {
            if (!OtherSources.IsInScope(desired.Key, source, reconcilerNamespace))
                errors.Add(CreateError(desired, DescribeSourceScope(source.Namespace)));
            else if (watched.Length > 0 && !watched.Contains(desired.Key.Namespace, StringComparer.Ordinal))
                errors.Add(CreateError(desired, DescribeWatchScope(watched)));
        }

        return errors.Count == 0
            ? revision
            : revision with
            {
                Resources = revision.Resources.Clear(),
                Errors = [.. errors.OrderBy(error => error.File, StringComparer.Ordinal).ThenBy(error => error.Line)],
            };
    }

    private static string DescribeSourceScope(string sourceNamespace) =>
        $"a GitSource in namespace {sourceNamespace} can manage only resources in that "
        + "namespace; to manage all namespaces, create the GitSource in the reconciler's namespace";

    private static string DescribeWatchScope(string[] watched) =>
        $"the reconciler watches only the namespaces {string.Join(", ", watched)}; use one of them, or add this "
        + "namespace to the installation";

    private static ManifestError CreateError(DesiredResource desired, string reason)
    {
        var colon = desired.Location.LastIndexOf(':');
        return new ManifestError(
            desired.Location[..colon],
            int.Parse(desired.Location.AsSpan(colon + 1)),
            1,
            FieldPath.Metadata.Field("namespace"),
            GitRule.ForbiddenNamespace,
            $"Forbidden: {reason}"
        );
    }
}
