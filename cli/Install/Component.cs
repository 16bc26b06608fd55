using System.Net;

namespace GitOpsKafka.Cli.Install;

/// <summary>
/// One of the three processes of an installation. Every installation method uses these names. Immutable.
/// </summary>
internal sealed record Component(string Name, ResourceType Type)
{
    public static Component Reconciler { get; } = new("reconciler", ResourceType.StatefulSets);

    public static Component Worker { get; } = new("worker", ResourceType.StatefulSets);

    public static Component Webhook { get; } = new("webhook", InstallTypes.Deployments);

    public static ImmutableArray<Component> All { get; } = [Webhook, Worker, Reconciler];

    public ObjectKey KeyIn(string installNamespace) => new(Type, installNamespace, $"gitopskafka-{Name}");

    /// <summary>Returns whether all replicas are up to date and ready, or else what prevents that.</summary>
    /// <param name="since">
    /// The start of the command. An event from before that time is not a failure, because its cause may have been
    /// fixed while Kubernetes waits to retry.
    /// </param>
    public async Task<Readiness> GetReadinessAsync(
        LiveInstallation installation,
        DateTimeOffset since,
        CancellationToken cancellationToken
    )
    {
        var key = KeyIn(installation.Namespace);
        if (await installation.Api.GetAsync(key, cancellationToken) is not { } workload)
            return Readiness.Failing($"{key} does not exist", "install GitOpsKafka again");

        var target = $"{Type.Kind.ToLowerInvariant()}/{key.Name}";
        var desired = workload.At("spec", "replicas")?.GetInt64() ?? 1;
        if (desired == 0)
            return Readiness.Failing(
                $"{key} has no replicas",
                $"run '{installation.Kubectl} scale {target} --replicas=1'"
            );

        var ready = workload.Status.ReadyReplicas;
        var isUpToDate =
            workload.ObservedGeneration >= workload.Generation
            && workload.Status.UpdatedReplicas >= desired
            && workload.Status.Replicas == desired;
        if (isUpToDate && ready >= desired)
        {
            var image = workload.At("spec", "template", "spec", "containers")!.Value[0].GetProperty("image");
            return Readiness.Ready($"{key.Name} is ready ({ready}/{desired}) with the image {image}");
        }

        var pods = await installation.ListPodsAsync(this, cancellationToken);
        var problems = pods.Where(pod => !pod.IsTerminating).Select(pod => FindProblem(pod, installation.Kubectl));
        if (pods.Length < desired)
            problems = problems.Prepend(
                await FindFailedCreateAsync(installation, workload, pods, since, cancellationToken)
            );
        return problems.OfType<Readiness>().MaxBy(problem => problem.State)
            ?? Readiness.Pending(
                isUpToDate ? $"{ready} of {desired} replicas are ready" : "the rollout is in progress",
                $"run '{installation.Kubectl} describe {target}' and '{installation.Kubectl} logs {target}'"
            );
    }

    private static async Task<Readiness?> FindFailedCreateAsync(
        LiveInstallation installation,
        KubeObject workload,
        ImmutableArray<KubeObject> pods,
        DateTimeOffset since,
        CancellationToken cancellationToken
    )
    {
        const string Remedy =
            "allow the pod in the namespace's quota or policy; on OpenShift, install with --arbitrary-user-id";
        var name = workload.Key.Name;
        // A Deployment copies the failure from its ReplicaSet.
        if (workload.Key.Type == InstallTypes.Deployments)
            return workload.FindCondition("ReplicaFailure") is { } failed ? Failing(failed.Message) : null;

        // An event lasts for an hour. A pod that was created later shows that the cause is gone.
        var lastCreation = pods.Max(pod => ParseTime(pod.At("metadata", "creationTimestamp")));
        var events = (await ListEventsAsync(installation, cancellationToken)).RemoveAll(item =>
            ParseTime(item.At("lastTimestamp")) < lastCreation
        );
        // The timestamp of an event is rounded down to the second.
        var recent = events.RemoveAll(item => ParseTime(item.At("lastTimestamp"))?.AddSeconds(1) <= since);
        if (FailedCreates.FindMessage(workload, recent) is { } cause)
            return Failing(cause);
        return FailedCreates.FindMessage(workload, events) is { } earlier
            ? Readiness.Pending($"Kubernetes has not yet retried a pod of {name} that was denied: {earlier}", Remedy)
            : null;

        Readiness Failing(string message) => Readiness.Failing($"a pod of {name} cannot be created: {message}", Remedy);
    }

    private static async Task<ImmutableArray<KubeObject>> ListEventsAsync(
        LiveInstallation installation,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await installation.ListAsync(ResourceType.Events, installation.Namespace, null, cancellationToken);
        }
        catch (KubernetesApiException denial) when (denial.Status == HttpStatusCode.Forbidden)
        {
            // The caller still reports the missing replica, which a permission warning would hide.
            return [];
        }
    }

    private static DateTimeOffset? ParseTime(JsonElement? value) =>
        value?.GetString() is { } text ? DateTimeOffset.Parse(text, CultureInfo.InvariantCulture) : null;

    private static Readiness? FindProblem(KubeObject pod, string kubectl)
    {
        var name = pod.Key.Name;
        var describe = $"run '{kubectl} describe pod {name}'";
        // A volume or a node may still be provisioned for the pod.
        if (pod.IsCondition("PodScheduled", "False"))
            return Readiness.Pending($"pod {name} is not scheduled yet", $"{describe}, and check its PVC");

        return pod.Status.Containers.FirstOrDefault().At("state", "waiting")?.Text("reason") switch
        {
            "ErrImagePull" or "ImagePullBackOff" or "ErrImageNeverPull" or "InvalidImageName" => Readiness.Failing(
                $"pod {name} cannot pull the image {pod.At("spec", "containers")!.Value[0].GetProperty("image")}",
                "push that image, or correct --image and --image-pull-secret"
            ),
            "CrashLoopBackOff" => Readiness.Failing(
                $"pod {name} keeps exiting",
                $"run '{kubectl} logs {name} --previous'"
            ),
            "CreateContainerConfigError" or "CreateContainerError" => Readiness.Failing(
                $"the container of pod {name} cannot be created",
                describe
            ),
            _ => null,
        };
    }
}
