using GitOpsKafka.Platform.Manifests;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Rules;
using GitOpsKafka.Reconciler.Git;

namespace GitOpsKafka.Reconciler.Sources;

/// <summary>
/// Rejects resources in namespaces that a GitSource may not manage. See <see cref="OtherSources.IsInScope"/>. Pure.
/// </summary>
internal static class SourceScope
{
    /// <param name="reconcilerNamespace">The namespace of the reconciler's own source.</param>
    /// <returns>The revision, with an error for each resource in a forbidden namespace.</returns>
    public static Revision Check(Revision revision, string reconcilerNamespace)
    {
        var source = revision.Commit.Source;
        var errors = revision
            .Resources.Values.Where(desired => !OtherSources.IsInScope(desired.Key, source, reconcilerNamespace))
            .Select(desired => CreateError(desired, source.Namespace))
            .ToList();
        return errors.Count == 0
            ? revision
            : revision with
            {
                Resources = revision.Resources.Clear(),
                Errors = [.. errors.OrderBy(error => error.File, StringComparer.Ordinal).ThenBy(error => error.Line)],
            };
    }

    private static ManifestError CreateError(DesiredResource desired, string sourceNamespace)
    {
        var colon = desired.Location.LastIndexOf(':');
        return new ManifestError(
            desired.Location[..colon],
            int.Parse(desired.Location.AsSpan(colon + 1)),
            1,
            FieldPath.Metadata.Field("namespace"),
            GitRule.ForbiddenNamespace,
            $"Forbidden: a GitSource in namespace {sourceNamespace} can manage only resources in that "
                + "namespace; to manage all namespaces, create the GitSource in the reconciler's namespace"
        );
    }
}
