using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Simulation;
using GitOpsKafka.Simulation.Kubernetes;
using GitOpsKafka.Simulation.Kubernetes.Kinds;

namespace GitOpsKafka.Tests.Support;

/// <summary>The operations on a simulated API server that GitOpsKafka never performs.</summary>
internal static class SimulatedKubernetesExtensions
{
    extension(SimulatedKubernetes api)
    {
        /// <summary>
        /// Discards the history, as an etcd compaction does. Watches from earlier versions then fail with HTTP 410.
        /// </summary>
        public void Compact() => api.Store.Compact();

        /// <summary>Removes all conditions, as <c>kubectl patch --subresource=status</c> can.</summary>
        public Task<KubeObject> ClearConditionsAsync(ObjectKey key, CancellationToken cancellationToken) =>
            SimulatedCalls.Execute(
                () =>
                    api.Verbs.Update(key, new WriteRequest("kubectl", "status", SimulatedUser.Person), json =>
                        JsonMergePatch.Apply(
                            json,
                            new JsonObject { ["status"] = new JsonObject { ["conditions"] = null } }
                        )
                    ),
                cancellationToken
            );

        /// <summary>
        /// Sets the number of replicas through the scale subresource, as <c>kubectl scale</c> and autoscalers do.
        /// </summary>
        /// <exception cref="KubernetesApiException">
        /// The object or the subresource does not exist, or the write was rejected.
        /// </exception>
        public Task<KubeObject> ScaleAsync(
            ObjectKey key,
            int replicas,
            string manager,
            CancellationToken cancellationToken
        ) =>
            SimulatedCalls.Execute(
                () =>
                {
                    var traits = KindTraits.Of(key.Type);
                    if (traits.ScalePath is null)
                        throw ApiErrors.NotFound(key);
                    return api.Verbs.Update(key, new WriteRequest(manager, "scale", SimulatedUser.Person), json =>
                        ScaleSubresource.Set(json, traits, replicas)
                    );
                },
                cancellationToken
            );
    }
}
