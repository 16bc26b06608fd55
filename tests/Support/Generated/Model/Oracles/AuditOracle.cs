using GitOpsKafka.Tests.Support.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Support.Generated.Model.Oracles;

/// <summary>
/// Checks that the audit log accounts for every write that a server recorded and for every lost disk, and that each
/// change names the commit that caused it. The commits are derived from the steps.
/// </summary>
internal static class AuditOracle
{
    public static IEnumerable<Failure> Check(StepRecord step) =>
        [.. CheckWrites(step), .. CheckCommits(step), .. CheckLostDisks(step), .. CheckDeletedNamespaces(step)];

    private static IEnumerable<Failure> CheckWrites(StepRecord step)
    {
        var events = OpenRequests(step).Concat(step.Events).ToLookup(found => found.About);
        foreach (var write in step.Writes.Where(write => write.HadEffect && !ReportingWrites.Contain(write)))
        {
            var candidates = WriteMatching.OwnersOf(step, write.Target).SelectMany(owner => events[owner]);
            var isRecorded = ObjectName.Parse(write.Target).IsKubernetes
                ? candidates.Any(found => RecordsKubernetesWrite(found, write))
                    || step.Events.OfType<PlatformEvent.WriteStarted>().Any(started => Names(started, write))
                : candidates.Any(found => RecordsServerWrite(found, write));
            if (!isRecorded)
                yield return new Failure($"audit: {WriteMatching.CategoryOf(write)} has no event", $"{write}");
        }
    }

    /// <summary>Returns the earlier requests that a worker may still be applying when a step begins.</summary>
    private static List<PlatformEvent> OpenRequests(StepRecord step)
    {
        var open = new Dictionary<string, PlatformEvent>();
        foreach (var found in step.History.Skip(1).Reverse().SelectMany(earlier => earlier.Events))
        {
            if (found is PlatformEvent.ChangeRequested request)
                open[request.ChangeId] = request;
            else if (FinishedChangeOf(found) is { } id)
                open.Remove(id);
        }

        return [.. open.Values];
    }

    private static string? FinishedChangeOf(PlatformEvent found) =>
        found switch
        {
            PlatformEvent.ChangeApplied applied => applied.ChangeId,
            PlatformEvent.ChangeUnchanged unchanged => unchanged.ChangeId,
            PlatformEvent.ChangeSuperseded superseded => superseded.ChangeId,
            PlatformEvent.ChangeFailed { IsRetried: false } failed => failed.ChangeId,
            _ => null,
        };

    /// <summary>A block only marks its own resource, and so does the end of a deletion that a user requested.</summary>
    private static bool RecordsKubernetesWrite(PlatformEvent found, PlatformWrite write) =>
        found is PlatformEvent.ChangeRequested
        || (
            found is PlatformEvent.WriteStarted { Operation: "update-certificates" }
            && WriteMatching.IsCertificate(write)
        )
        || (
            found is PlatformEvent.ChangeBlocked or PlatformEvent.ChangeUnblocked
            && write.Target == ObjectName.Of(found.About)
        );

    private static bool Names(PlatformEvent.WriteStarted started, PlatformWrite write) =>
        started.Description.Split(' ') is [var verb, var key, ..]
        && $"kubernetes/{key}" == write.Target
        && (verb == "delete") == (write.Verb == "delete");

    private static bool RecordsServerWrite(PlatformEvent found, PlatformWrite write)
    {
        if (found is PlatformEvent.WriteStarted started)
            return started.Operation == WriteMatching.OperationOf(write);
        IEnumerable<string> effects = found switch
        {
            PlatformEvent.ChangeRequested request => request.Effects.Select(effect => effect.Summary),
            PlatformEvent.ChangeProgressed progress => [progress.Step],
            PlatformEvent.ChangeApplied applied => applied.Effects,
            PlatformEvent.ChangeFailed failed => failed.Effects ?? [],
            PlatformEvent.ChangeSuperseded superseded => superseded.Effects ?? [],
            _ => [],
        };
        return effects.Any(effect => WriteMatching.IsDescribedBy(write, effect));
    }

    private static IEnumerable<Failure> CheckCommits(StepRecord step)
    {
        foreach (var request in step.Events.OfType<PlatformEvent.ChangeRequested>())
        {
            var (key, cause) = (request.Resource, request.Cause);
            var what =
                $"{request.Operation} of {key} ({string.Join("; ", request.Effects.Select(effect => effect.Summary))})";
            if (cause.Kind != "commit" || cause.IsHandApplied)
            {
                if (!step.AllIncidents.Any() && !AutomaticRebalances.Contain(step, request))
                    yield return new Failure(
                        $"audit: a change of a {key.Kind} is attributed to {cause.Kind}, although only commits happened",
                        what
                    );
                continue;
            }

            // The record of the commit is lost with the resource, and a moved file hides it in the history.
            if (cause.IsCommitUnknown && step.History.Any(earlier => earlier.WasDeletedByAdministrator(key)))
                continue;
            var causes = CausesOf(step, key);
            if (cause.IsCommitUnknown || !causes.Exists(commit => commit.Commit == cause.Commit.Sha))
            {
                var named = step.History.FirstOrDefault(earlier => earlier.Commit == cause.Commit.Sha);
                yield return new Failure(
                    $"audit: a change of a {key.Kind} names the wrong commit",
                    $"{what} names {(cause.IsCommitUnknown ? "no commit" : $"step {named?.Index}")} instead of step "
                        + string.Join(" or ", causes.Select(commit => commit.Index).Distinct())
                );
            }
        }
    }

    /// <summary>
    /// Returns the commits that a change may name: the one that last changed the manifest, and the later ones that
    /// changed a resource that it refers to. If a rejected commit made the edit, the commit that activated it counts too.
    /// </summary>
    private static List<StepRecord> CausesOf(StepRecord step, ResourceKey key)
    {
        var commits = step.History.Where(record => record.Commit is not null).ToList();
        var own = commits
            .Where(commit => Differs(key, commit, commit.Previous))
            .Take(1)
            .Concat(commits.Where(commit => !commit.IsRejected && Differs(key, commit, LastAccepted(commit))).Take(1))
            .ToList();
        var since = own.Select(commit => commit.Index).DefaultIfEmpty().Min();
        var references = step.Active.ReferencesOf(key).ToList();
        return
        [
            .. own,
            .. own.SelectMany(commit => commit.History.Skip(1).TakeWhile(earlier => earlier.IsRejected).Prepend(commit))
                .Where(commit => commit.Commit is not null && ChangesFile(key, commit)),
            .. commits.Where(commit =>
                commit.Index > since && references.Exists(other => Differs(other, commit, LastAccepted(commit)))
            ),
        ];

        static StepRecord? LastAccepted(StepRecord commit) =>
            commit.History.Skip(1).FirstOrDefault(earlier => earlier is { Commit: not null, IsRejected: false });
    }

    /// <summary>The manifests of a rejected commit may be unreadable, so only its changed files are known.</summary>
    private static bool ChangesFile(ResourceKey key, StepRecord commit) =>
        commit.PreviousActive.Paths.GetValueOrDefault(key) is { } path
        && commit.Files.GetValueOrDefault(path) != commit.Previous!.Files.GetValueOrDefault(path);

    private static bool Differs(ResourceKey key, StepRecord commit, StepRecord? earlier)
    {
        var (manifest, previous) = (commit.Head[key], earlier?.Head[key] ?? default);
        if (!manifest.Exists() || !previous.Exists())
            return manifest.Exists() != previous.Exists();
        return !JsonElement.DeepEquals(manifest, previous) || SchemaFile(commit) != SchemaFile(earlier!);

        string? SchemaFile(StepRecord record) =>
            manifest.TextAt("spec", "schemaFile") is { } path
                ? record.Files.GetValueOrDefault(path.TrimStart('/'))
                : null;
    }

    /// <summary>The manual says that an erased disk is not detected on a node that has both roles.</summary>
    private static IEnumerable<Failure> CheckLostDisks(StepRecord step) =>
        from lost in step.Incidents.OfType<Incident.DiskLost>()
        let pod = step.Before.Get($"kubernetes/Pod/{lost.Namespace}/{lost.Pod}")
        where pod.TextAt("metadata", "labels", "gitopskafka.io/role") is "broker" or "controller"
        where !step.Events.Any(found => found is PlatformEvent.DiskLost disk && disk.Pod == lost.Pod)
        select new Failure("audit: a lost disk has no event", lost.Pod);

    private static IEnumerable<Failure> CheckDeletedNamespaces(StepRecord step) =>
        from deleted in step.Incidents.OfType<Incident.NamespaceDeleted>()
        from key in step.Active.Keys
        where key.Namespace == deleted.Namespace
        where step.Before.Get(ObjectName.Of(key)).Exists() && !step.After.Get(ObjectName.Of(key)).Exists()
        where !step.Events.Any(found => found.About == key)
        select new Failure("audit: a resource that was deleted with its namespace has no event", $"{key}");
}
