using GitOpsKafka.Tests.Support.Generated.Model;

namespace GitOpsKafka.Tests.Simulation.Generated.Crashes;

/// <summary>What a run has led to since the end of its setup. Immutable.</summary>
/// <param name="Counts">How often each object was created and deleted.</param>
/// <param name="UnavailableWrites">How often a partition fell below its <c>min.insync.replicas</c>.</param>
/// <param name="Failures">What is wrong regardless of any other run, such as a broken audit log.</param>
/// <param name="Unfinished">The resources with a change that has started and has no outcome.</param>
internal sealed record RunOutcome(
    PlatformSnapshot Snapshot,
    ImmutableDictionary<Lifecycle, int> Counts,
    int UnavailableWrites,
    ImmutableArray<Failure> Failures,
    ImmutableArray<ResourceKey> Unfinished
);

/// <summary>The creation or the deletion of an object. Immutable.</summary>
/// <param name="Name">The name of the object, as in <see cref="PlatformSnapshot.Objects"/>.</param>
/// <param name="Verb"><c>create</c> or <c>delete</c>, or a request that adds or removes access or a voter.</param>
internal sealed record Lifecycle(string Name, string Verb);
