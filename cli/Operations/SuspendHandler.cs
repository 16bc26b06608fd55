using GitOpsKafka.Cli.Output;
using GitOpsKafka.Queries.Sources;

namespace GitOpsKafka.Cli.Operations;

/// <summary>Runs <c>suspend</c> and <c>resume</c>, which set and remove <see cref="MetadataKeys.Suspend"/>.</summary>
internal sealed class SuspendHandler(CliConsole console, IKubernetesApi api, string format)
{
    public async Task<int> RunAsync(ResourceKey key, bool shouldSuspend, CancellationToken cancellationToken)
    {
        if (await new ResourceLocator(api).FindAsync(key, cancellationToken) is not { } live)
            return console.Fail(ResourceArguments.NotFound(key));

        return shouldSuspend ? await SuspendAsync(live, cancellationToken) : await ResumeAsync(live, cancellationToken);
    }

    private async Task<int> SuspendAsync(LiveResource live, CancellationToken cancellationToken)
    {
        var isChanged = !Suspension.IsAnnotated(live.Resource);
        if (isChanged)
            await AnnotateAsync(live.Stored, "true", cancellationToken);
        Print(new SuspensionDocument(live.Key, true, isChanged), isChanged ? "suspended" : "is already suspended");
        if (live.Resource.IsConditionTrue("Reconciling"))
            console.Warn($"a change of {live.Key} is in progress, and the worker continues it");
        return ExitCode.Success;
    }

    private async Task<int> ResumeAsync(LiveResource live, CancellationToken cancellationToken)
    {
        var isInGit = Suspension.IsAnnotatedInGit(live.Resource);
        var isChanged = Suspension.IsAnnotated(live.Resource) && !isInGit;
        if (isChanged)
            await AnnotateAsync(live.Stored, null, cancellationToken);

        if (!isInGit && !Suspension.IsInSpec(live.Resource))
        {
            Print(new SuspensionDocument(live.Key, false, isChanged), isChanged ? "resumed" : "is not suspended");
            return ExitCode.Success;
        }

        Print(new SuspensionDocument(live.Key, true, isChanged), "is still suspended");
        return console.Fail(
            isInGit
                ? $"the manifest in Git has the annotation {MetadataKeys.Suspend}; remove it in a commit"
                : "spec.suspend is true; set it to false in the manifest of the source"
        );
    }

    /// <param name="value">Null to remove the annotation.</param>
    private Task<KubeObject> AnnotateAsync(KubeObject stored, string? value, CancellationToken cancellationToken) =>
        api.ApplyAsync(stored.ToAnnotationPatch(MetadataKeys.Suspend, value), ApplyOptions.CliPatch, cancellationToken);

    private void Print(SuspensionDocument document, string text)
    {
        console.WriteResult(format, document, () => [StyledLine.Plain($"{document.Resource} {text}")]);
    }

    /// <summary>The JSON and YAML form of the result. The property names are a stable interface.</summary>
    /// <param name="Changed">Whether the command modified the resource.</param>
    private sealed record SuspensionDocument(ResourceKey Resource, bool Suspended, bool Changed);
}
