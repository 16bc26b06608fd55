using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Worker.Runner.Applying;

namespace GitOpsKafka.Tests.Architecture.ToyKind.Shortcuts;

/// <summary>Applies a destructive effect with a client of its own, and omits the gate.</summary>
internal sealed class BannerShredder(NoticeBoards boards)
{
    public bool Apply(ResourceKey cluster, BannerEffect.RemoveBanner effect) => boards.Remove(cluster, effect.Name);
}

/// <summary>Obtains the client behind the decorator.</summary>
internal sealed class TopicShredder(KafkaAdmins admins)
{
    public Task<bool> ApplyAsync(ResourceKey cluster, string topic) =>
        ((IKafkaAdminProvider)admins).For(cluster).DeleteTopicAsync(topic, default);
}

/// <summary>Sends the request without any of the worker's clients.</summary>
internal sealed class SubjectShredder(HttpClient http)
{
    public async Task ApplyAsync(Uri subject)
    {
        using var request = new HttpRequestMessage(HttpMethod.Delete, subject);
        using var response = await http.SendAsync(request);
    }
}

/// <summary>Restarts a node without the pod gate.</summary>
internal sealed class PodShredder(IKubernetesApi kubernetes)
{
    public Task<bool> ApplyAsync(KubeObject pod) => kubernetes.DeleteAsync(pod.Key, pod.Uid, default);
}

/// <summary>Restarts a node with an effect, and permits that itself.</summary>
internal sealed class PodEffectWriter(ObjectWriter writer)
{
    public async Task ApplyAsync(KubeObject pod)
    {
        using var permit = new PodPermit(pod.Key);
        await writer.WriteAsync(new Effect.DeleteObject(pod.Key, pod.Uid), default);
    }
}
