using GitOpsKafka.Backup;
using GitOpsKafka.Backup.Restore.Schemas;
using GitOpsKafka.Clients.Kafka.Records;
using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Tests.Unit.Backups.Restore;

public sealed class SchemaCheckTests
{
    private const string Order = """{"type": "record", "name": "Order", "fields": []}""";

    private readonly SchemaLog _backup = new();
    private readonly SchemaLog _target = new();

    public SchemaCheckTests() => Register(_backup, "orders-value", 1, Order);

    [Fact]
    public void Same_schema_matches_in_another_layout_and_subject()
    {
        Register(_target, "other-value", 1, """{"fields":[],"name":"Order","type":"record"}""");
        Register(_target, "newer-value", 2, "\"string\"");

        Assert.Empty(SchemaCheck.Compare(_backup, _target, "_schemas"));
    }

    [Theory]
    [InlineData("orders-value", 1, "\"string\"", "means another schema")]
    [InlineData("orders-value", 2, Order, "does not exist")]
    [InlineData(":.staging:orders-value", 1, Order, "does not exist")]
    public void Id_with_another_meaning_is_a_conflict(string subject, int id, string schema, string problem)
    {
        Register(_target, subject, id, schema);

        var failure = Assert.Throws<BackupException>(() => SchemaCheck.Compare(_backup, _target, "_schemas"));

        Assert.Equal(BackupReasons.SchemaConflict, failure.Reason);
        Assert.StartsWith(
            $"Schema ID 1 (version 1 of subject orders-value) {problem} in topic _schemas",
            failure.Message
        );
    }

    [Fact]
    public void Schema_that_the_target_has_deleted_is_a_warning()
    {
        Register(_target, "orders-value", 1, Order);
        Add(_target, KeyOf("orders-value"), value: null);

        Assert.Contains("permanently deleted", Assert.Single(SchemaCheck.Compare(_backup, _target, "_schemas")));
    }

    [Fact]
    public void Deleted_schemas_and_other_records_of_the_backup_are_ignored()
    {
        Add(_backup, KeyOf("orders-value"), value: null);
        Add(_backup, """{"keytype":"CONFIG","subject":null,"magic":0}""", """{"compatibilityLevel":"FULL"}""");
        Add(_backup, "not JSON", "{");
        Add(_backup, KeyOf("broken-value"), "[]");

        Assert.Empty(_backup.Schemas);
    }

    private static string KeyOf(string subject) =>
        JsonSerializer.Serialize(
            new
            {
                keytype = "SCHEMA",
                subject,
                version = 1,
                magic = 1,
            }
        );

    private static void Register(SchemaLog log, string subject, int id, string schema) =>
        Add(
            log,
            KeyOf(subject),
            JsonSerializer.Serialize(
                new
                {
                    subject,
                    version = 1,
                    id,
                    schema,
                    deleted = false,
                }
            )
        );

    private static void Add(SchemaLog log, string key, string? value) =>
        log.Add(
            new RecordContent
            {
                Key = Encoding.UTF8.GetBytes(key),
                Value = Encoding.UTF8.GetBytes(value ?? ""),
                IsValueNull = value is null,
            }
        );
}
