using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Rendering;
using k8s.Models;

namespace GitOpsKafka.Core.Kinds.Backups.Rendering;

/// <summary>
/// Renders the StatefulSet of a backup or a restore. Its pods have no Kubernetes credentials and meet the restricted
/// Pod Security Standard.
/// </summary>
internal static class BackupPodRenderer
{
    private const string Program = "/app/GitOpsKafka.Backup.dll";
    private const string JournalVolume = "data-journal";
    private const string ConfigFolder = "/etc/kafka-config";

    private static readonly ComputeResources DefaultResources = new()
    {
        Requests = new ResourceAmounts { Cpu = Quantity.Parse("100m"), Memory = Quantity.Parse("256Mi") },
        Limits = new ResourceAmounts { Memory = Quantity.Parse("512Mi") },
    };

    /// <param name="jobHash">
    /// The hash of the job file. The pods read the file once, so a new hash restarts them.
    /// </param>
    public static KubeObject StatefulSet(
        BackupIdentity identity,
        BackupInputs inputs,
        WorkerImage image,
        string jobHash
    ) =>
        identity.StatefulSet(
            identity.Replicas,
            serviceName: identity.Name,
            Pod(identity, inputs, image),
            new Dictionary<string, string>(StringComparer.Ordinal) { [NodeAnnotations.ConfigHash] = jobHash },
            identity.Spec.Template
        );

    private static V1PodSpec Pod(BackupIdentity identity, BackupInputs inputs, WorkerImage image)
    {
        // The pull Secrets of the template replace those of the worker, which may not exist in this namespace.
        var inheritsSecrets =
            image.PullSecrets.Count > 0 && identity.Spec.Template?.ImagePullSecrets.Count is null or 0;
        return new V1PodSpec
        {
            Affinity = Affinity(identity, inputs),
            ImagePullSecrets = inheritsSecrets
                ? [.. image.PullSecrets.Select(name => new V1LocalObjectReference { Name = name })]
                : null,
            Containers = [Container(identity, inputs, image)],
            Volumes = [.. Volumes(identity, inputs)],
        };
    }

    /// <summary>A restore joins the pod of its backup if only one Kubernetes node can mount their volume.</summary>
    private static V1Affinity Affinity(BackupIdentity identity, BackupInputs inputs)
    {
        var affinity = PodRenderer.SpreadOverNodes(identity.Selector);
        if (
            inputs
                is {
                    Source: { Spec.Suspend: false } source,
                    Storage.Volume: { AccessMode: VolumeAccessMode.ReadWriteOnce } volume
                }
            && source.Spec.Storage.Volume?.ClaimName == volume.ClaimName
        )
        {
            var backupPod = new V1PodAffinityTerm
            {
                TopologyKey = "kubernetes.io/hostname",
                LabelSelector = new V1LabelSelector { MatchLabels = BackupIdentity.Of(source).Selector },
            };
            affinity.PodAffinity = new V1PodAffinity { RequiredDuringSchedulingIgnoredDuringExecution = [backupPod] };
        }

        return affinity;
    }

    private static V1Container Container(BackupIdentity identity, BackupInputs inputs, WorkerImage image) =>
        new()
        {
            Name = ReservedPodNames.Container,
            Image = image.Name,
            ImagePullPolicy = image.PullPolicy,
            // The entry point of the image is dotnet.
            Args =
            [
                Program,
                "--job",
                $"{ConfigFolder}/{BackupRenderer.JobFile}",
                "--urls",
                $"http://*:{BackupJob.Port};https://*:{BackupJob.ApiPort}",
            ],
            Ports = [.. BackupRenderer.Ports.Select(port => PodParts.Port(port.Name, port.Number))],
            Resources = PodRenderer.Resources(identity.Spec.Resources ?? DefaultResources),
            StartupProbe = Probe("/healthz", periodSeconds: 1, failureThreshold: 120),
            ReadinessProbe = Probe("/readyz", periodSeconds: 5, failureThreshold: 3),
            LivenessProbe = Probe("/healthz", periodSeconds: 10, failureThreshold: 6),
            SecurityContext = PodSecurity.ContainerContext(),
            VolumeMounts = [.. Mounts(inputs)],
        };

    private static V1Probe Probe(string path, int periodSeconds, int failureThreshold) =>
        new()
        {
            HttpGet = new V1HTTPGetAction { Path = path, Port = BackupJob.Port },
            PeriodSeconds = periodSeconds,
            TimeoutSeconds = 5,
            FailureThreshold = failureThreshold,
        };

    private static IEnumerable<V1Volume> Volumes(BackupIdentity identity, BackupInputs inputs)
    {
        yield return PodParts.ConfigMapVolume("config", identity.Name);
        yield return PodParts.ProjectedVolume("certificates", BackupFiles.Projections(identity, inputs));
        yield return PodParts.EmptyVolume("tmp");
        if (inputs.Storage.Volume is { } volume)
        {
            yield return new V1Volume
            {
                Name = "data",
                PersistentVolumeClaim = new V1PersistentVolumeClaimVolumeSource
                {
                    ClaimName = volume.ClaimName,
                    // A running backup may have attached the same claim for writing.
                    ReadOnlyProperty = inputs is { IsStorageReadOnly: true, Source: null } ? true : null,
                },
            };
        }

        if (inputs.JournalClaim is { } claim)
        {
            yield return new V1Volume
            {
                Name = JournalVolume,
                PersistentVolumeClaim = new V1PersistentVolumeClaimVolumeSource { ClaimName = claim },
            };
        }
    }

    private static IEnumerable<V1VolumeMount> Mounts(BackupInputs inputs)
    {
        yield return PodParts.Mount("config", ConfigFolder, isReadOnly: true);
        yield return PodParts.Mount("certificates", BackupFiles.Folder, isReadOnly: true);
        yield return PodParts.Mount("tmp", "/tmp");
        if (inputs.JournalClaim is not null)
            yield return PodParts.Mount(JournalVolume, BackupJobs.JournalFolder);
        if (inputs.Storage.Volume is not null)
            yield return PodParts.Mount("data", BackupJobs.VolumeFolder, inputs.IsStorageReadOnly);
    }
}
