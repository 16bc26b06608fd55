namespace GitOpsKafka.Tests.Unit.Core.Schemas;

/// <summary>Provides the names of all kinds as theory data.</summary>
internal static class AllKinds
{
    public static TheoryData<string> Names => [.. ResourceKinds.All.Select(kind => kind.Type.Kind)];
}
