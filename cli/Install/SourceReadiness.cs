using GitOpsKafka.Queries;
using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Cli.Install;

/// <summary>Derives from the status of a GitSource whether the reconciler can use its repository. Pure.</summary>
internal static class SourceReadiness
{
    public static Readiness Of(KubeObject source)
    {
        var state = ResourceState.Of(source);
        // Unlike for other kinds, a retry is a failure: it means that the last fetch failed.
        if (state.Level == StatusLevel.Error)
            return Readiness.Failing($"{source.Key}: {state.Reason}: {state.Message}", RemedyOf(state.Reason));
        return ResourceReadiness.Of(source) is { IsReady: false } pending
            ? pending with
            {
                Remedy = $"run 'kubectl -n {source.Key.Namespace} logs statefulset/gitopskafka-reconciler'",
            }
            : Readiness.Ready($"{source.Key}: {state.Message}");
    }

    private static string RemedyOf(string reason) =>
        reason switch
        {
            "RevisionRejected" => "fix the errors that 'gitopskafka validate' reports, and push a commit",
            "TagNotFound" or "CommitNotFound" => "push the tag or commit, or correct --tag, --semver or --commit",
            "HeldByAnotherSource" => "remove the manifest from one of the repositories",
            _ => "correct the URL, the branch or the credentials, and check that the pods can reach the Git server",
        };
}
