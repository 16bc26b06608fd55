using GitOpsKafka.Cli.Simulation;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Cli.Simulation.Kubernetes.Kinds;

namespace GitOpsKafka.Tests.Support;

/// <summary>The operations that tests perform on a simulated API server.</summary>
internal static class SimulatedKubernetesExtensions
{
    extension(SimulatedKubernetes api)
    {
        /// <summary>
        /// Discards the history, as an etcd compaction does. Watches from earlier versions then fail with HTTP 410.
        /// </summary>
        public void Compact() => api.Store.Compact();

        /// <summary>Applies a JSON merge patch, as <c>kubectl edit</c> does.</summary>
        public Task<KubeObject> EditAsync(ObjectKey key, string patch, string manager = "kubectl-edit") =>
            api.PatchAsync(key, JsonNode.Parse(patch)!.AsObject(), manager, default);

        /// <summary>Sets an annotation, or removes it for null, as <c>kubectl annotate</c> does.</summary>
        public Task<KubeObject> AnnotateAsync(
            ObjectKey key,
            string name,
            string? value,
            string manager = "kubectl-annotate"
        )
        {
            var metadata = new JsonObject { ["annotations"] = new JsonObject { [name] = value } };
            return api.PatchAsync(key, new JsonObject { ["metadata"] = metadata }, manager, default);
        }

        /// <summary>Applies a status, by default with the field manager of the worker's status.</summary>
        /// <param name="status">The status, as a JSON object.</param>
        public Task<KubeObject> SetStatusAsync(
            ObjectKey key,
            string status,
            string manager = MetadataKeys.StatusManager
        )
        {
            var json = key.NewObject();
            json["status"] = JsonNode.Parse(status);
            return api.ApplyStatusAsync(KubeObject.Of(key.Type, json), new ApplyOptions(manager), default);
        }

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
