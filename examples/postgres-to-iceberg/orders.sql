create table orders (id bigint primary key, item text not null, total numeric(10, 2) not null);
alter table orders replica identity full;
insert into orders values (1, 'tea', 7), (2, 'coffee', 12.5);
