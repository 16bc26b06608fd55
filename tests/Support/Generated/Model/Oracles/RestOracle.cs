using GitOpsKafka.Tests.Support.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Support.Generated.Model.Oracles;

/// <summary>
/// Checks a platform at rest: each status is true, <c>status -A</c> reports what is wrong and nothing else, no change
/// stays in progress, the plan is empty unless a problem is reported, and nothing is written any more.
/// </summary>
internal static class RestOracle
{
    /// <summary>The reasons with which a change waits for a user, as the manual's list of reasons describes them.</summary>
    private static readonly string[] WaitsForUser =
    [
        "ClusterNotFound",
        "KafkaClusterNotFound",
        "KafkaUserNotFound",
        "SchemaRegistryNotFound",
        "KafkaBackupNotFound",
        "CertificateNotFound",
        "PasswordNotFound",
        "PasswordUnverified",
        "SecretNotFound",
        "ConnectionNotReady",
    ];

    /// <summary>The reasons with which a ready mirror waits for a user.</summary>
    private static readonly string[] MirrorFaults =
    [
        "GroupAccessDenied",
        "GroupAheadInTarget",
        "GroupTypeUnsupported",
        "MirrorStalled",
        "NoTopicsSelected",
    ];

    public static IEnumerable<Failure> Check(StepRecord step)
    {
        if (!step.IsSettled)
            return [new Failure("rest: the platform does not come to rest", string.Join("; ", step.Problems))];
        var live = ResourceSet.Of(step.After);
        return
        [
            .. CheckMissingResources(step, live),
            .. live.Keys.SelectMany(key => CheckConditions(step, live, key)),
            .. live.Keys.SelectMany(key => StatusClaims.Check(step, live, key)),
            .. step.HiddenContradictions,
            .. CheckProblems(step, live),
            .. CheckLostMachines(step, live),
            .. CheckHandovers(live),
            .. CheckDuplicates(live),
            .. CheckPlan(step),
            .. CheckWrites(step),
        ];
    }

    /// <summary>A finding about the source may name several missing resources by their namespace or their names.</summary>
    private static IEnumerable<Failure> CheckMissingResources(StepRecord step, ResourceSet live) =>
        from key in step.Active.Keys
        where !live.Contains(key)
        where !step.IsReported(key)
        where !step.Problems.Any(problem => problem.Contains($"namespace {key.Namespace}", StringComparison.Ordinal))
        select new Failure($"rest: a missing {key.Kind} is not reported", $"{key}; {Quote(step)}");

    private static IEnumerable<Failure> CheckConditions(StepRecord step, ResourceSet live, ResourceKey key)
    {
        var resource = live[key];
        var ready = resource.Condition("Ready");
        var state = $"{key}: {ready.TextAt("reason")}: {ready.TextAt("message")}";
        if (HasProblem(resource) && !step.IsReported(key) && !live.ReferencesOf(key).Any(step.IsReported))
            yield return new Failure($"rest: the problem of a {key.Kind} is not reported", $"{state}; {Quote(step)}");
        // The plan of a rejected commit does not show the denials of the active one, and it completes no handover.
        var isRefused =
            resource.HasCondition("Blocked")
            || PlannedWork.IsDenied(step.PlanAtRest, key)
            || (
                step.IsRejected
                && ready.TextAt("reason") is "Invalid" or "RulesBroken" or "DeclaredTwice" or "WaitingForOwner"
            )
            || (step.IsRejected && state.Contains("denied the request", StringComparison.Ordinal));
        if (step.IsImpaired || isRefused || IsSuspended(resource) || LacksReferencedSchema(resource))
            yield break;

        if (resource.Number("status", "observedGeneration") != resource.Number("metadata", "generation"))
            yield return new Failure($"rest: the status of a {key.Kind} is outdated", state);
        var isWaiting =
            resource.HasCondition("Reconciling")
            || resource.Field("metadata", "deletionTimestamp").Exists()
            || ready.TextAt("reason") is "DeadlineExceeded" or "Invalid";
        if (
            isWaiting
            && !IsWaitingOnPurpose(resource)
            && !WaitsForUser.Contains(ready.TextAt("reason"))
            && !LacksTopicOfReset(step, live, key)
            && !(ready.TextAt("reason") == "WaitingForOwner" && HasProtectedOwner(live, key))
            && !live.ReferencesOf(key)
                .Any(other => !live[other].HasCondition("Ready") || live[other].Number("spec", "replicas") == 0)
            && !(
                ready.TextAt("reason") == "WaitingForSecret"
                && live.ReferencesOf(key).Any(other => live[other].HasCondition("Blocked"))
            )
        )
            yield return new Failure($"rest: a {key.Kind} stays in {ready.TextAt("reason")}", state);
    }

    private static IEnumerable<Failure> CheckProblems(StepRecord step, ResourceSet live)
    {
        var isRefused = step.IsRejected || !step.PlanAtRest.Rejections.IsEmpty;
        if (isRefused && step.Problems.IsEmpty)
            yield return new Failure(
                "rest: a rejection is not reported",
                string.Join("; ", step.PlanAtRest.Rejections)
            );
        var hasCause =
            isRefused
            || step.IsImpaired
            || !step.PlanAtRest.Plan.IsEmpty
            || step.Active.Keys.Any(key => !live.Contains(key))
            || live.Keys.Any(key => HasProblem(live[key]));
        if (!hasCause && !step.Problems.IsEmpty)
            yield return new Failure("rest: a problem is reported although all is well", Quote(step));
    }

    /// <summary>
    /// A lost machine keeps its cluster from becoming ready, but the status must not advise waiting, and the manual's
    /// repair must not wait for the lost node.
    /// </summary>
    private static IEnumerable<Failure> CheckLostMachines(StepRecord step, ResourceSet live)
    {
        foreach (var pod in step.LostPods.Where(pod => EffectResults.IsKafkaNode(step.After.Get(pod))))
        {
            var cluster = WriteMatching.OwnersOf(step, pod).First();
            var podName = ObjectName.Parse(pod).Name;
            var problems = step.Problems.Where(problem => StepRecord.Mentions(problem, cluster)).ToList();
            if (
                !problems.Exists(problem =>
                    (
                        problem.Contains(podName, StringComparison.Ordinal)
                        || problem.Contains("BrokersCannotBeDrained", StringComparison.Ordinal)
                    ) && !problem.Contains("Wait.", StringComparison.Ordinal)
                )
            )
                yield return new Failure("rest: a lost machine is not reported with a remedy", $"{pod}; {Quote(step)}");

            var server = live.ServerOf(cluster);
            var brokers = step.After.Get($"{server}/cluster").Items("brokers").Count;
            var topics = step.After.Under($"{server}/topic/").Select(topic => topic.Value).ToList();
            // A drain needs enough other brokers, and a replica to copy from.
            var canDrain = topics.TrueForAll(topic =>
                topic.Number("replicationFactor") is > 1 and var factor && factor <= brokers
            );
            var isRequested =
                !IsSuspended(live[cluster])
                && live[cluster].TextAt("metadata", "annotations", "gitopskafka.io/rebalance")?.Split(':')[0]
                    == $"drain={podName[(podName.LastIndexOf('-') + 1)..]}";
            var isUnderReplicated = topics.Exists(topic =>
                topic.Items("isr").Exists(isr => isr.GetArrayLength() < topic.Number("replicationFactor"))
            );
            if (isRequested && canDrain && isUnderReplicated)
                yield return new Failure("rest: the drain of a lost broker waits", $"{pod}; {Quote(step)}");
        }
    }

    /// <summary>
    /// A handover may wait only for a successor that has a problem. In the mode Observe, a missing object is a report
    /// and no obstacle.
    /// </summary>
    private static IEnumerable<Failure> CheckHandovers(ResourceSet live) =>
        from old in live.Keys
        where live[old].Condition("Blocked").TextAt("reason") == "HandoverPending"
        from successor in live.ObjectsOf(old).SelectMany(live.Declaring)
        where live[successor].Condition("Blocked").TextAt("reason") is null or "DriftReportOnly"
        let isCompared = live.IsOnlyObserved(successor) && live[successor].HasCondition("Stalled")
        where live[successor].HasCondition("Ready") || isCompared
        select new Failure($"rest: the handover of a {old.Kind} does not complete", $"{old} waits for {successor}");

    /// <summary>
    /// Two resources that manage one object in Kafka would overwrite each other. An HTTP server is exempt, because it
    /// can show other objects to other credentials.
    /// </summary>
    private static IEnumerable<Failure> CheckDuplicates(ResourceSet live) =>
        from key in live.Keys
        where !HasProblem(live[key]) && !live.IsOnlyObserved(key)
        from name in live.ObjectsOf(key)
        where ObjectName.Parse(name).System == "kafka"
        group key by name into owners
        where owners.Count() > 1
        select new Failure("rest: a duplicate is not reported", $"{string.Join(" and ", owners)} manage {owners.Key}");

    private static IEnumerable<Failure> CheckPlan(StepRecord step)
    {
        foreach (var change in step.PlanAtRest.Plan.Changes)
        {
            var effects =
                $"{change.Operation} of {change.Key}: {string.Join("; ", change.Effects.Select(effect => effect.Describe()))}";
            var exists = step.After.Get(ObjectName.Of(change.Key)).Exists();
            if (exists ? !step.IsReported(change.Key) : step.Problems.IsEmpty)
                yield return new Failure(
                    $"rest: the plan has a change of a {change.Key.Kind} that is not reported",
                    $"{effects}; blocked: {change.Blocked?.Code ?? "no"}; {Quote(step)}"
                );
            else if (
                change.Blocked is null
                && !step.IsImpaired
                && !PlannedWork.IsDenied(step.PlanAtRest, change.Key)
                && step.After.Get(ObjectName.Of(change.Key)).HasCondition("Ready")
            )
                yield return new Failure(
                    $"rest: the plan has a change of a ready {change.Key.Kind}",
                    $"{effects}; {Quote(step)}"
                );
        }
    }

    /// <summary>A reported problem is retried, and the status of a mirror has the time of its last check.</summary>
    private static IEnumerable<Failure> CheckWrites(StepRecord step) =>
        from write in step.WritesAtRest
        where !ReportingWrites.IsReport(write.Target)
        where !write.IsRoutine() && (write.Verb, ObjectName.Parse(write.Target).Sort) != ("status", "KafkaMirror")
        where write.Verb != "status" || !step.After.Get(write.Target).Field("status", "sla").Exists()
        where !WriteMatching.OwnersOf(step, write.Target).Any(step.IsReported)
        select new Failure($"rest: {WriteMatching.CategoryOf(write)} is written at rest", $"{write}");

    /// <summary>Returns whether a schema waits until a user registers the version that it references.</summary>
    public static bool LacksReferencedSchema(JsonElement resource) =>
        resource.Condition("Ready").TextAt("reason") == "ReferenceNotRegistered";

    /// <summary>A protected resource keeps its object until a user lifts the protection.</summary>
    private static bool HasProtectedOwner(ResourceSet live, ResourceKey key) =>
        live.ObjectsOf(key)
            .SelectMany(live.Declaring)
            .Any(other => other != key && live[other].Condition("Blocked").TextAt("reason") == "DeletionProtected");

    private static bool LacksTopicOfReset(StepRecord step, ResourceSet live, ResourceKey key) =>
        live[key]
            .Items("spec", "offsetReset", "topics")
            .Exists(topic =>
                !step.After.Get($"{live.ServerOf(live.ParentOf(key))}/topic/{topic.TextAt("name")}").Exists()
            );

    private static bool HasProblem(JsonElement resource) =>
        !resource.HasCondition("Ready")
        || resource.HasCondition("Blocked")
        || resource.Field("metadata", "deletionTimestamp").Exists()
        || IsSuspended(resource)
        || (resource.TextAt("kind") == "KafkaMirror" && resource.Items("status", "gaps").Count > 0)
        || resource.Items("status", "conditions").Exists(condition => MirrorFaults.Contains(condition.TextAt("reason")))
        || resource
            .Items("status", "conditions")
            .Exists(condition =>
                condition.TextAt("type")!.EndsWith("Healthy", StringComparison.Ordinal)
                && condition.TextAt("status") != "True"
            );

    /// <summary>Returns whether a change waits for a declared maintenance window or soak time.</summary>
    public static bool IsWaitingOnPurpose(JsonElement resource)
    {
        var message = resource.Condition("Ready").TextAt("message") ?? "";
        return (resource.Items("spec", "rolling", "windows").Count > 0 && Says("waiting for a window"))
            || (resource.Field("spec", "upgrade", "soak").Exists() && Says("waiting for the soak time"));

        bool Says(string text) => message.Contains(text, StringComparison.Ordinal);
    }

    /// <summary>A suspended KafkaBackup only has no pods, and its changes are still applied.</summary>
    private static bool IsSuspended(JsonElement resource) =>
        resource.TextAt("metadata", "annotations", "gitopskafka.io/suspend") is not (null or "false")
        || (resource.TextAt("kind") == "GitSource" && resource.TextAt("spec", "suspend") == "true");

    private static string Quote(StepRecord step) =>
        step.Problems.IsEmpty ? "status -A reports nothing" : $"status -A reports: {string.Join(" | ", step.Problems)}";
}
