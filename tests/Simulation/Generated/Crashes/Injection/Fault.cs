namespace GitOpsKafka.Tests.Simulation.Generated.Crashes.Injection;

/// <summary>One fault, which starts at one write of the reference run. Immutable.</summary>
internal abstract record Fault(ProcessWrite Write)
{
    /// <summary>Shorter than the deadlines of changes, so that a pause alone does not fail a change.</summary>
    private static readonly TimeSpan PauseDuration = TimeSpan.FromSeconds(90);

    public virtual NextCommit NextCommit => NextCommit.Omitted;

    protected abstract string Name { get; }

    public virtual Task BeforeWriteAsync(TargetedFaults faults) => Task.CompletedTask;

    public virtual void AfterWrite(TargetedFaults faults) { }

    public virtual void BeforeNextCommit(TargetedFaults faults) { }

    /// <summary>Runs when the platform has applied all commits of the run.</summary>
    /// <returns>Whether the fault starts only now.</returns>
    public virtual bool StartAtRest(TargetedFaults faults) => false;

    /// <summary>Returns whether the fault has affected a process, given that its write occurred.</summary>
    public virtual bool HasFired(TargetedFaults faults) => true;

    public sealed override string ToString() => $"{Name}@{Write}";

    public sealed record CrashBefore(ProcessWrite Write) : Fault(Write)
    {
        protected override string Name => "crash-before";

        public override Task BeforeWriteAsync(TargetedFaults faults)
        {
            faults.ProcessNamed(Write.Process).Crash();
            return Task.CompletedTask;
        }
    }

    public sealed record CrashAfter(ProcessWrite Write) : Fault(Write)
    {
        protected override string Name => "crash-after";

        public override void AfterWrite(TargetedFaults faults) => faults.ProcessNamed(Write.Process).Crash();
    }

    /// <summary>The process crashes after a write to Kubernetes, and its successor does not see that write.</summary>
    public sealed record StaleSuccessor(ProcessWrite Write) : Fault(Write)
    {
        protected override string Name => "stale-successor";

        public override void AfterWrite(TargetedFaults faults) =>
            faults.RestartWithOldCaches(faults.ProcessNamed(Write.Process));

        public override bool HasFired(TargetedFaults faults) =>
            faults.ProcessNamed(Write.Process).Replay is { HasServedOldList: true };
    }

    /// <summary>After the next commit, processes restart with caches that go back to just before the write.</summary>
    /// <param name="Process">The process that restarts, or null for both.</param>
    public sealed record CachesGoBack(ProcessWrite Write, string? Process) : Fault(Write)
    {
        public override NextCommit NextCommit => NextCommit.AtRest;

        protected override string Name => $"old-caches-of-{Process ?? "both"}";

        public override bool StartAtRest(TargetedFaults faults)
        {
            foreach (var process in ProcessesOf(faults))
                faults.RestartWithOldCaches(process);
            return true;
        }

        public override bool HasFired(TargetedFaults faults) =>
            ProcessesOf(faults).All(process => process.Replay is { HasServedOldList: true });

        private ControlledProcess[] ProcessesOf(TargetedFaults faults) =>
            Process is null ? [faults.Worker, faults.Reconciler] : [faults.ProcessNamed(Process)];
    }

    /// <summary>The reads after a write to Kafka do not show that write.</summary>
    public sealed record KafkaLags(ProcessWrite Write) : Fault(Write)
    {
        protected override string Name => "kafka-lags";

        public override Task BeforeWriteAsync(TargetedFaults faults) => faults.Broker.FallBehindAsync();

        public override void AfterWrite(TargetedFaults faults) => faults.Broker.Serve();

        public override bool HasFired(TargetedFaults faults) => faults.Broker.Until is not null;
    }

    /// <summary>The next commit is applied with the reads of a broker that has missed the write.</summary>
    public sealed record KafkaLagsAtNextCommit(ProcessWrite Write) : Fault(Write)
    {
        public override NextCommit NextCommit => NextCommit.AtRest;

        protected override string Name => "kafka-lags-at-next-commit";

        public override Task BeforeWriteAsync(TargetedFaults faults) => faults.Broker.FallBehindAsync();

        public override void BeforeNextCommit(TargetedFaults faults) => faults.Broker.Serve();

        public override bool HasFired(TargetedFaults faults) => faults.Broker.Until is not null;
    }

    /// <summary>After the next commit, both processes restart and reach a broker that has missed the write.</summary>
    public sealed record KafkaGoesBack(ProcessWrite Write) : Fault(Write)
    {
        public override NextCommit NextCommit => NextCommit.AtRest;

        protected override string Name => "old-kafka-metadata";

        public override Task BeforeWriteAsync(TargetedFaults faults) => faults.Broker.FallBehindAsync();

        public override bool StartAtRest(TargetedFaults faults)
        {
            faults.Broker.Serve();
            faults.Worker.Crash();
            faults.Reconciler.Crash();
            return true;
        }

        public override bool HasFired(TargetedFaults faults) => faults.Broker.Until is not null;
    }

    /// <summary>The watches of a process miss the write and what follows it, and then list the objects again.</summary>
    /// <param name="Kind">The kind whose watch is paused, or null for all kinds.</param>
    public sealed record HiddenEvents(ProcessWrite Write, string Process, string? Kind, NextCommit Next) : Fault(Write)
    {
        public override NextCommit NextCommit => Next;

        protected override string Name =>
            $"hide-{Kind ?? "all"}-from-{Process}{(Next == NextCommit.DuringFault ? "-across-commits" : "")}";

        public override Task BeforeWriteAsync(TargetedFaults faults)
        {
            faults.ProcessNamed(Process).Pause = new WatchPause(Kind, faults.Now + PauseDuration);
            return Task.CompletedTask;
        }

        public override bool HasFired(TargetedFaults faults) =>
            faults.ProcessNamed(Process).Pause is { HasHiddenEvents: true };
    }

    /// <summary>All resources lose their conditions after a write.</summary>
    /// <param name="Restarts">Whether both processes lose their memory too.</param>
    public sealed record ConditionsErased(ProcessWrite Write, bool Restarts) : Fault(Write)
    {
        public override NextCommit NextCommit => NextCommit.AtRest;

        protected override string Name => Restarts ? "erase-and-restart" : "erase";

        public override void AfterWrite(TargetedFaults faults)
        {
            faults.EraseConditions();
            if (!Restarts)
                return;
            faults.Worker.Crash();
            faults.Reconciler.Crash();
        }
    }

    /// <summary>The process freezes just before a write, and sends it after the next commit was pushed.</summary>
    public sealed record Freeze(ProcessWrite Write) : Fault(Write)
    {
        public override NextCommit NextCommit => NextCommit.DuringFault;

        protected override string Name => "freeze";

        public override Task BeforeWriteAsync(TargetedFaults faults)
        {
            var process = faults.ProcessNamed(Write.Process);
            process.FrozenUntil = faults.Now + PauseDuration;
            process.Pause = new WatchPause(null, process.FrozenUntil);
            return Task.CompletedTask;
        }
    }
}

/// <summary>When a run pushes the commit that follows the swept one.</summary>
internal enum NextCommit
{
    Omitted,
    AtRest,
    DuringFault,
}
