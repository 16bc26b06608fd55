namespace GitOpsKafka.Core.Planning;

/// <summary>
/// One action of a change. A change lists its effects in execution order. The name of each case is the <c>kind</c> in
/// events and in JSON output. Each kind adds its own effects. Immutable.
/// </summary>
public abstract record Effect
{
    /// <summary>Returns a one-line description.</summary>
    public abstract string Describe();

    /// <summary>
    /// Returns the description with long lists shortened to fit <paramref name="maxLength"/> characters. By default,
    /// nothing is shortened, so the result may be longer.
    /// </summary>
    public virtual string Abridge(int maxLength) => Describe();

    /// <summary>
    /// What the effect can disrupt or destroy, judging by its own fields. It has no default, so that each effect must
    /// state it. Report <see cref="Hazards"/> instead, which is complete.
    /// </summary>
    public abstract RiskClass Risk { get; }

    /// <summary>
    /// The further risks that depend on the previous state. Only a full plan sets them, because it knows the previous
    /// manifest and the defaults of the cluster.
    /// </summary>
    public ImmutableArray<Hazard> RatedHazards { get; init; } = [];

    /// <summary>All risks of the effect. Empty if it is safe.</summary>
    public ImmutableArray<Hazard> Hazards => Risk == RiskClass.Safe ? RatedHazards : RatedHazards.Add(new Hazard(Risk));

    /// <summary>Returns the names of the pods that the effect restarts, each once. Empty by default.</summary>
    public virtual IEnumerable<string> ListRestartedPods() => [];

    /// <summary>Returns the number of restarts, which exceeds that of the pods if a pod restarts repeatedly.</summary>
    public virtual int CountRestarts() => ListRestartedPods().Count();

    /// <summary>Applies one object with server-side apply.</summary>
    /// <param name="Deltas">The differing fields; empty if the object is created.</param>
    public sealed record ApplyObject(KubeObject Desired, bool Exists, ImmutableArray<FieldDelta> Deltas) : Effect
    {
        /// <summary>The field manager. With <see cref="MetadataKeys.WorkerManager"/>, the object is a merge patch.</summary>
        public string FieldManager { get; init; } = MetadataKeys.FieldManager;

        /// <summary>
        /// Whether the object has fields of other managers that must be removed, which an apply alone would not do.
        /// </summary>
        public bool TakesOwnership { get; init; }

        /// <summary>The live resource that a manifest from Git replaces; null for any other object.</summary>
        public KubeObject? Live { get; init; }

        public override string Describe() =>
            !Exists ? $"create {Desired.Key}"
            : Deltas.IsEmpty ? $"update {Desired.Key}: only the labels and annotations of GitOpsKafka"
            : $"update {Desired.Key}: {string.Join(", ", Deltas.Select(delta => delta.Path))}";

        public override RiskClass Risk => RiskClass.Safe;
    }

    /// <summary>Reports in the status that the resource is under a <see cref="Hold"/>.</summary>
    public sealed record WaitFor(ResourceKey Holder) : Effect
    {
        public override string Describe() => $"wait for {Holder} to complete";

        public override RiskClass Risk => RiskClass.Safe;
    }

    /// <summary>Records that a deletion keeps the topic or user in Kafka. See <see cref="KeptObjects"/>.</summary>
    /// <param name="Reason">A phrase that follows "because".</param>
    public sealed record LeaveInKafka(string Reason) : Effect, IRetainEffect
    {
        /// <summary>Whether another resource takes over the topic, user, subject or connector.</summary>
        public bool IsHandover { get; init; }

        /// <summary>Whether the cluster is removed too. See <see cref="ClusterReleases"/>.</summary>
        public bool IsRelease { get; init; }

        public override string Describe() => $"leave Kafka unchanged, because {Reason}";

        public override RiskClass Risk => RiskClass.Safe;
    }

    public sealed record DeleteObject(ObjectKey Key, string Uid) : Effect
    {
        /// <summary>Whether what the object manages stays in its server.</summary>
        public bool RetainsData { get; init; }

        public override string Describe() => $"delete {Key}";

        /// <summary>
        /// The risk that the kind declares. A generated object other than a volume can be recreated when it is needed
        /// again.
        /// </summary>
        public override RiskClass Risk =>
            RetainsData ? RiskClass.Safe
            : Key.Type == ResourceType.PersistentVolumeClaims ? RiskClass.DataLoss
            : ResourceKinds.Find(Key.Type.Kind)?.Deletion.Risk ?? RiskClass.Safe;
    }

    /// <summary>
    /// Recreates an object because an immutable field differs. Its dependents are kept, and the new object adopts them.
    /// </summary>
    /// <param name="Uid">The uid of the object that is replaced.</param>
    public sealed record ReplaceObject(KubeObject Desired, string Uid, ImmutableArray<FieldDelta> Deltas) : Effect
    {
        public override string Describe() =>
            $"replace {Desired.Key} without restarting its pods: "
            + $"{string.Join(", ", Deltas.Select(delta => delta.Path))}";

        public override RiskClass Risk => RiskClass.Safe;
    }
}
