using System.Reflection;
using Xunit.Sdk;

namespace GitOpsKafka.Tests.Support;

/// <summary>
/// Adds a row to a theory as <see cref="InlineDataAttribute"/> does, but only if <see cref="Campaign.IsSoak"/> is true.
/// The theory needs at least one ordinary row, because xUnit fails a theory that has no data.
/// </summary>
[AttributeUsage(AttributeTargets.Method, AllowMultiple = true)]
internal sealed class SoakDataAttribute(params object?[] row) : DataAttribute
{
    public override IEnumerable<object?[]> GetData(MethodInfo testMethod) => Campaign.IsSoak ? [row] : [];
}
