namespace GitOpsKafka.Tests.Support.Generated.Model;

/// <summary>A write by one of the product's processes, as the server that received it recorded it. Immutable.</summary>
/// <param name="Target">The object, named as in <see cref="PlatformSnapshot.Objects"/>.</param>
/// <param name="Verb">One of <c>create</c>, <c>update</c>, <c>status</c> and <c>delete</c>.</param>
/// <param name="Detail">The request, such as <c>alter-topic retention.ms</c>.</param>
/// <param name="HadEffect">Whether the object differs from what it was before the write.</param>
internal sealed record PlatformWrite(TimeSpan Time, string Target, string Verb, string Detail, bool HadEffect)
{
    public override string ToString() => $"{Time.TotalSeconds:F1} s: {Verb} {Target} ({Detail})";
}
