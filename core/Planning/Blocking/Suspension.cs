using GitOpsKafka.Core.Gating;
using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Core.Planning.Blocking;

/// <summary>
/// Blocks the changes of a suspended resource, and of all resources of a suspended source. The request is an
/// annotation, because drift correction reverts a field of the spec but keeps an added annotation. Pure.
/// </summary>
public static class Suspension
{
    /// <summary>The reason of a change that a suspension blocks.</summary>
    public const string BlockCode = PolicyGate.Paused;

    private const string AnnotationPath = $"metadata.annotations[{MetadataKeys.Suspend}]";
    private const string SpecPath = "spec.suspend";

    /// <summary>Returns whether the annotation or the spec suspends the resource.</summary>
    public static bool IsActive(KubeObject live) => IsAnnotated(live) || IsInSpec(live);

    /// <summary>Any value except <c>false</c> counts, so that a mistyped value does not let changes through.</summary>
    public static bool IsAnnotated(KubeObject live) => live.Annotation(MetadataKeys.Suspend) is not (null or "false");

    /// <summary>Returns whether the resource is a source with <c>spec.suspend: true</c>.</summary>
    public static bool IsInSpec(KubeObject live) =>
        IsSource(live.Key.Type.Kind) && live.At("spec", "suspend") is { ValueKind: JsonValueKind.True };

    /// <summary>Returns whether the annotation was applied from a manifest in Git.</summary>
    public static bool IsAnnotatedInGit(KubeObject live) =>
        IsAnnotated(live) && FieldOwners.IsKeyAppliedByUs(live, AnnotationPath);

    /// <summary>
    /// Returns the time of the last write by the field manager that suspended the resource, or null if it is unknown.
    /// </summary>
    public static DateTimeOffset? Since(KubeObject live) => FieldOwners.LastWriteTime(live, PathOf(live));

    /// <summary>Returns the sorted field managers that suspended the resource. Empty if a commit did.</summary>
    public static ImmutableArray<string> ManagersOf(KubeObject live) => FieldOwners.ManagersOf(live, PathOf(live));

    /// <summary>Returns the command line that resumes a resource.</summary>
    public static string ResumeCommand(ResourceKey key) =>
        $"gitopskafka resume {ResourceKinds.Get(key.Kind).Singular}/{key.Name} -n {key.Namespace}";

    /// <summary>
    /// Returns the suspension that would block a revert of a requested change, or null. An annotation from Git does not
    /// count, because the change itself may have applied it.
    /// </summary>
    /// <param name="source">Null if the resource is not managed by Git.</param>
    public static Pause? FindForRequest(KubeObject? live, ResourceKey? source, ObservedState observed) =>
        (live is null || IsSource(live.Key.Type.Kind) || IsAnnotatedInGit(live) ? null : FindOwn(live))
        ?? (source is not null && IsSuspended(source, observed) ? PauseOf(source) : null);

    /// <summary>Returns the suspension that stops the writes of a loop, or null. A label names the source.</summary>
    /// <param name="observed">The watch caches.</param>
    public static Pause? Find(KubeObject live, ObservedState observed) =>
        FindOwn(live)
        ?? SourcesIn(observed)
            .Where(source => MetadataKeys.SourceLabelOf(source) == live.Label(MetadataKeys.Source))
            .Where(source => IsSuspended(source, observed))
            .Select(PauseOf)
            .FirstOrDefault();

    /// <summary>Returns the suspension of the resource itself, or null.</summary>
    public static Pause? FindOwn(KubeObject live) =>
        IsAnnotated(live) ? PauseOf(ResourceKinds.ResourceOf(live.Key)) : null;

    /// <summary>Returns the block for all changes of a source, or null if the source has no annotation.</summary>
    internal static BlockReason? CheckSource(ResourceKey source, ObservedState observed) =>
        FindSource(source, observed) is { } live && IsAnnotated(live) ? Block(source) : null;

    /// <summary>Returns the block for a change of a suspended resource, or null if the change may proceed.</summary>
    internal static BlockReason? CheckResource(Change change, ObservedState observed)
    {
        // The annotation of a source suspends its resources. Its own spec can still be corrected.
        if (IsSource(change.Key.Kind))
            return null;
        if (observed.Find(change.Key) is not { IsTerminating: false } live || !IsAnnotated(live))
            return null;
        // A commit that removes the annotation must not be blocked by it.
        if (
            change.Desired is { IsUnmanaged: false } desired
            && !IsAnnotated(desired.Manifest)
            && IsAnnotatedInGit(live)
        )
            return null;
        return Block(change.Key);
    }

    /// <summary>Blocks a change that is not blocked yet if its resource or its source is suspended.</summary>
    /// <param name="sourceBlock">The result of <see cref="CheckSource"/>.</param>
    internal static Change Apply(Change change, BlockReason? sourceBlock, ObservedState observed)
    {
        if (change.Blocked is not null)
            return change;
        return change.BlockedBy(CheckResource(change, observed) ?? (change.IsUnmanaged ? null : sourceBlock));
    }

    private static BlockReason Block(ResourceKey key) => new(BlockCode, PauseOf(key).Message);

    private static Pause PauseOf(ResourceKey key)
    {
        var subject = IsSource(key.Kind) ? $"{key}" : "this resource";
        return new($"{key} to be resumed", $"{subject} is suspended; to apply this change, run: {ResumeCommand(key)}");
    }

    private static bool IsSuspended(ResourceKey source, ObservedState observed) =>
        FindSource(source, observed) is { } live && IsActive(live);

    private static KubeObject? FindSource(ResourceKey source, ObservedState observed)
    {
        if (observed.Find(source) is { } live)
            return live;
        var configMap = observed.Find(RepositoryConfigMap.KeyIn(source.Namespace));
        return configMap is not null && RepositoryConfigMap.SourceNameOf(configMap) == source.Name ? configMap : null;
    }

    private static IEnumerable<ResourceKey> SourcesIn(ObservedState observed)
    {
        var kind = ResourceKinds.All.First(candidate => IsSource(candidate.Name));
        var configured =
            from configMap in observed.Objects.GetValueOrDefault(ResourceType.ConfigMaps, []).Values
            where configMap.Key.Name == RepositoryConfigMap.Name
            select ResourceKey.TryOf(
                kind.Name,
                configMap.Key.Namespace,
                RepositoryConfigMap.SourceNameOf(configMap) ?? ""
            );
        return configured
            .OfType<ResourceKey>()
            .Concat(observed.Objects.GetValueOrDefault(kind.Type, []).Keys.Select(ResourceKinds.ResourceOf));
    }

    private static bool IsSource(string kind) => ResourceKinds.Find(kind)?.Category == KindCategory.Source;

    private static string PathOf(KubeObject live) => IsAnnotated(live) ? AnnotationPath : SpecPath;
}
